// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sandstore.lab.step.NextSteps;
import sandstore.shell.view.Selection;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Sign;
import sandstore.shell.view.sequence.Causality;
import sandstore.shell.view.sequence.Causality.Relation;
import sandstore.shell.view.sequence.Hop;
import sandstore.shell.view.sequence.LinkRows;
import sandstore.shell.view.sequence.Sequence;
import sandstore.shell.view.sequence.SequenceRow;
import sandstore.shell.view.sequence.SequenceRow.Kind;
import sandstore.shell.view.sequence.SequenceRow.Weight;

/**
 * The pane of the sequence diagram, without its heading. From top to bottom it has the faulty
 * links, the past, the messages that wait, and the timers of a stopped or slow clock.
 */
final class MessagePane {
  /** More rows than any terminal has. */
  private static final int NEWEST = 150;

  private final PictureContent content;
  private final Sequence sequence;
  private final Lifelines lifelines;
  private final TimerLines timers;
  private final MarkedMessages marks;
  private final List<SequenceRow> rows;
  private final MessageWindow window;

  /** By the height of the pane. The heading and the rows both need it. */
  private final Map<Integer, List<Integer>> chosenRows = new HashMap<>();

  MessagePane(PictureContent content, NodeColumns columns) {
    this.content = content;
    sequence = content.sequence();
    lifelines = new Lifelines(sequence, columns);
    timers = new TimerLines(content, columns);
    List<SequenceRow> links = LinkRows.of(content.view(), content.selection());
    marks = new MarkedMessages(content, links);
    rows =
        Stream.of(
                links.stream(),
                reachable(sequence.past()),
                sequence.heartbeats().stream().filter(marks::has),
                sequence.held().stream())
            .flatMap(part -> part)
            .filter(row -> ArrowLine.canDraw(row, columns))
            .toList();
    window = new MessageWindow(rows, timers.rows(), timers.isNext(), marks, content.selection());
  }

  /** Each frame chooses its rows again. Only a mark or a selection can bring an old one back. */
  private Stream<SequenceRow> reachable(List<SequenceRow> past) {
    int old =
        content.selection() instanceof Selection.OfMessage ? 0 : Math.max(0, past.size() - NEWEST);
    return Stream.concat(
        past.subList(0, marks.isEmpty() ? 0 : old).stream().filter(marks::has),
        past.subList(old, past.size()).stream());
  }

  /** The fewest rows that show each mark of the card. */
  int markedRows() {
    return (int) window.oneForEachMark().distinct().count();
  }

  /** The rows that show all that the card marks, and what can happen next. */
  int wantedRows() {
    long wanted = rows.stream().filter(row -> marks.has(row) || waits(row)).count();
    return (int) wanted + (timers.isNext() ? 1 : 0);
  }

  /** Whether the learner can deliver or drop the message, and it is no routine. */
  private static boolean waits(SequenceRow row) {
    return MessageWindow.isHeld(row) && row.weight() == Weight.MAIN;
  }

  /** The words for the heading above so many rows. */
  String note(int room) {
    List<SequenceRow> shown =
        chosenRows.computeIfAbsent(room, window::choose).stream()
            .filter(i -> i < rows.size())
            .map(rows::get)
            .toList();
    if (content.selection() instanceof Selection.OfMessage) {
      return Sign.CAUSE.before("causes") + "  " + Sign.EFFECT.before("effects");
    }
    long waiting = rows.stream().filter(MessagePane::waits).count();
    long hidden = waiting - shown.stream().filter(MessagePane::waits).count();
    String more = hidden > 0 ? ", " + hidden + " not shown" : "";
    if (!content.view().clock().isNormal()) {
      return nextStep() + more;
    }
    if (waiting > 0) {
      return waiting + " held" + more + howToPick();
    }
    long marked = rows.stream().filter(row -> marks.has(row) && row.isArrow()).count();
    long seen = shown.stream().filter(row -> marks.has(row) && row.isArrow()).count();
    if (seen < marked) {
      return "%s of %s marked arrows".formatted(seen, marked);
    }
    if (shown.stream().anyMatch(row -> MessageWindow.isPast(row) && sequence.isSampled(row))) {
      return "a sample: too many messages to report";
    }
    if (!content.client().steps().isEmpty() && content.showsClientOutcome()) {
      return content.client().steps();
    }
    return content.options().has(ViewOptions.Flag.ROUTINE) ? "" : "without heartbeats";
  }

  private String howToPick() {
    if (!content.options().showsPresent()) {
      return "";
    }
    return content.options().mode() == ViewOptions.Mode.COMMANDING
        ? "; a click, or Esc and m, picks one"
        : content.selection() instanceof Selection.OfHeld ? "" : "; a click or m picks one";
  }

  private String nextStep() {
    NextSteps steps = timers.steps();
    if (content.view().clock().isSlow()) {
      return content.options().showsPresent() ? "in flight; m or a click catches one" : "in flight";
    }
    if (steps.isIdle()) {
      return "nothing happens, until a write or a fault";
    }
    char next = Sign.NEXT.glyph();
    if (!content.options().showsPresent()) {
      return next + " was next";
    }
    return steps.messages().isEmpty() ? "N runs the clock to " + next : "N delivers " + next;
  }

  void draw(Canvas canvas) {
    draw(canvas, (row, y) -> {});
  }

  /** Draws the pane, and reports the place of each row of the past. */
  void draw(Canvas canvas, ObjIntConsumer<SequenceRow> drawn) {
    List<Integer> chosen = chosenRows.computeIfAbsent(canvas.height(), window::choose);
    Optional<Causality> causality = content.causality();
    long timerRows = chosen.stream().filter(i -> i >= rows.size()).count();
    // The timers of a slow clock keep their places while messages come and go.
    int free = content.view().clock().isSlow() ? canvas.height() - chosen.size() : 0;
    int firstTimer = chosen.size() - (int) timerRows;
    for (int y = 0; y < canvas.height(); y++) {
      Canvas line = canvas.rows(y, 1);
      int at = y < firstTimer ? y : y - free < firstTimer ? chosen.size() : y - free;
      int position = at < chosen.size() ? chosen.get(at) : -1;
      if (position < 0 || position >= rows.size()) {
        lifelines.draw(line, Long.MAX_VALUE, false);
        if (position >= 0) {
          timers.draw(line, position - rows.size());
          next(line, position == rows.size() && timers.isNext());
        }
        continue;
      }
      SequenceRow row = rows.get(position);
      draw(line, row, causality);
      if (MessageWindow.isPast(row)) {
        drawn.accept(row, y);
        if (at > 0 && skips(chosen.get(at - 1), position)) {
          line.put(1, 0, Sign.FOLDED.glyph(), Sign.FOLDED.ink());
        }
      }
    }
  }

  /** Whether a row that tells a part of the story is left out between two positions. */
  private boolean skips(int above, int below) {
    return MessageWindow.isPast(rows.get(above))
        && IntStream.range(above + 1, below)
            .anyMatch(i -> rows.get(i).weight() != Weight.BACKGROUND);
  }

  private void next(Canvas line, boolean isNext) {
    if (isNext && content.view().clock().isStopped()) {
      line.put(1, 0, Sign.NEXT.glyph(), Sign.NEXT.ink());
    }
  }

  private void draw(Canvas line, SequenceRow row, Optional<Causality> causality) {
    // A marked heartbeat stands for all of them, up to now.
    boolean standby = sequence.heartbeats().contains(row);
    boolean old = !standby && sequence.isOld(row);
    lifelines.draw(line, standby ? Long.MAX_VALUE : row.at(), old);
    ArrowLine arrow = new ArrowLine(line, lifelines, row, look(row, old, causality));
    if (row.id() instanceof Selection.OfHeld id) {
      content
          .view()
          .heldMessages()
          .held(id.id())
          .ifPresent(held -> new HeldLine(content, arrow, held).draw());
      next(
          line,
          timers.steps().messages().stream().limit(1).anyMatch(held -> held.id().equals(id.id())));
    } else {
      arrow.draw();
    }
    if (row.kind() != Kind.FOLD) {
      line.onClick(row.id());
    }
    Relation relation = causality.map(links -> links.of(row)).orElse(Relation.NONE);
    if (relation == Relation.CAUSE || relation == Relation.EFFECT) {
      Sign sign = relation == Relation.CAUSE ? Sign.CAUSE : Sign.EFFECT;
      line.put(2, 0, sign.glyph(), sign.ink());
    }
    CardMarks.point(line, 0, 0, marks.on(row));
  }

  /** A selection, or else the card's highlight, dims all that does not belong to it. */
  private RowLook look(SequenceRow row, boolean old, Optional<Causality> causality) {
    if (row.has(content.selection())) {
      return new RowLook(Ink.CURSOR, hop -> hop.ink() == Ink.PLAIN ? Ink.STRONG : hop.ink());
    }
    if (causality.isPresent() && MessageWindow.isPast(row)) {
      Causality links = causality.get();
      return new RowLook(
          links.of(row) == Relation.NONE ? Ink.DIM : row.first().ink(),
          hop -> links.of(hop) == Relation.NONE ? Ink.DIM : hop.ink());
    }
    if (marks.has(row)) {
      return new RowLook(Ink.MARK, MessagePane::highlighted);
    }
    return old || (!marks.isEmpty() && MessageWindow.isPast(row))
        ? new RowLook(Ink.DIM, hop -> Ink.DIM)
        : new RowLook(row.kind() == Kind.CHOICE ? Ink.PLAIN : row.first().ink(), Hop::ink);
  }

  private static Ink highlighted(Hop hop) {
    return hop.ink() == Ink.BAD || hop.ink() == Ink.DIM ? hop.ink() : Ink.MARK;
  }
}
