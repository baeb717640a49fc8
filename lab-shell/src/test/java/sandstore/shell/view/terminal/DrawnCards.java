// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import static org.awaitility.Awaitility.await;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import sandstore.lab.Lab;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardMark;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lessons.card.CardLines;
import sandstore.lessons.engine.driver.LessonSession;
import sandstore.lessons.engine.trial.LearnerScreen;
import sandstore.lessons.script.TypedLine;
import sandstore.shell.view.Moment;
import sandstore.shell.view.Selection;
import sandstore.shell.view.ViewCatalog;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.combined.CardMarks;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.ClickTarget;
import sandstore.shell.view.draw.FrameSize;
import sandstore.shell.view.draw.Glyphs;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Theme;
import sandstore.shell.view.screen.CardScreen;

/**
 * Draws the cards of one lesson as the terminal does, and notes each fault of a screen.
 *
 * <ul>
 *   <li>The text of the card is whole, and its replies need no paging.
 *   <li>Each object that the card names is visible and marked.
 *   <li>No text overprints other text, and no table wraps.
 *   <li>The nodes stay in the same rows.
 *   <li>Each pane has its heading.
 * </ul>
 */
final class DrawnCards implements LearnerScreen {
  private static final FrameSize SMALL = new FrameSize(80, 24);
  private static final FrameSize LARGE = new FrameSize(120, 36);

  /** The event of a marked object may still be on its way. */
  private static final Duration MARKS_APPEAR = Duration.ofSeconds(10);

  /** Three columns, with gaps between them. */
  private static final Pattern TABLE_ROW = Pattern.compile("\\S {2,}\\S.* {2,}\\S");

  private static final Pattern HEADING = Pattern.compile(" (Messages|Logs|Chunks) [─━║].*");

  private final Lab lab;
  private final List<String> problems;
  private final BiConsumer<FrameSize, Canvas> screens;
  private final Runnable atTheEnd;
  private final Queue<Reply> replies = new ConcurrentLinkedQueue<>();
  private final CommandOutput output = new CommandOutput(line -> {});
  private final Map<FrameSize, CardScreen> cardScreens =
      Maps.toMap(List.of(SMALL, LARGE), size -> new CardScreen(output.replies()));
  private final LessonFollower follower = new LessonFollower();
  private final Map<FrameSize, List<Integer>> nodeRows = new HashMap<>();
  private ViewOptions options =
      ViewOptions.of(ViewCatalog.FIRST, Theme.DARK).with(ViewOptions.Mode.COMMANDING);

  /** The marks that were not visible while the task was open; the task may create their objects. */
  private List<String> dueAfterTask = List.of();

  DrawnCards(
      Lab lab, List<String> problems, BiConsumer<FrameSize, Canvas> screens, Runnable atTheEnd) {
    this.atTheEnd = atTheEnd;
    this.lab = lab;
    this.problems = problems;
    this.screens = screens;
    lab.columns(SMALL::columns);
    var unused = lab.addReplyListener(replies::add);
  }

  @Override
  public CommandResult type(String line) {
    follower.restsAt(System.nanoTime());
    output.begin(line, lab.card().isEmpty() || CommandBar.turns(line, lab.card()));
    CommandResult outcome = lab.run(line, replies::add);
    if (outcome.status() != 0 && CommandBar.turns(line, lab.card())) {
      problems.add(line + " replied " + replies.stream().map(ActionRunner::text).toList());
    }
    receive();
    output.end(outcome);
    return outcome;
  }

  @Override
  public CommandResult typeForLesson(LessonSession session, TypedLine line) {
    return type(line.text());
  }

  private void receive() {
    Iterables.consumingIterable(replies)
        .forEach(reply -> {
          checkTables(reply);
          output.accept(new ScreenMessage.CommandReplied(reply, false, true));
        });
  }

  private void checkTables(Reply reply) {
    if (!(reply instanceof Reply.Result) || Card.isRepeatedBy(reply)) {
      return;
    }
    ActionRunner.text(reply).stream()
        .map(Style::strip)
        .filter(line -> TABLE_ROW.matcher(line).find())
        .filter(line -> Glyphs.width(line.stripTrailing()) > SMALL.columns())
        .findFirst()
        .ifPresent(line -> report(options.card(), "a table wraps: " + line));
  }

  @Override
  public void read(Card card) {
    receive();
    options = follower.follow(options, card, true);
    boolean task = card.kind() == Card.Kind.TASK;
    boolean done = task && !card.onward().isEmpty();
    if (!CardLines.fits(card)) {
      report(card, "it has " + CardLines.height(card) + " lines");
    }
    if (!task) {
      awaitMarks(card, mark -> true);
    }
    for (FrameSize size : List.of(SMALL, LARGE)) {
      Canvas drawn = draw(size);
      screens.accept(size, drawn);
      checkText(card, drawn, screen(size).top(), done);
      drawn.overprints().forEach(text -> report(card, "it overprints other text: " + text));
      checkFrame(card, drawn, size);
    }
    if (card.kind() == Card.Kind.END) {
      atTheEnd.run();
    }
    if (done) {
      output.replies().dismiss();
      awaitMarks(card, dueAfterTask::contains);
    } else if (task) {
      dueAfterTask = hiddenMarks(card);
    }
  }

  private Canvas draw(FrameSize size) {
    Moment now = Moment.live(lab);
    Moment moment = options.frozen() ? Moment.at(now.timeline(), options.frozenAt()) : now;
    Canvas line = new Canvas(size.columns(), 1);
    line.text(0, 0, ": " + options.card().suggestion(), Ink.DIM);
    return screen(size).draw(follower.layout(size, moment, false), moment, options, line);
  }

  private CardScreen screen(FrameSize size) {
    return Objects.requireNonNull(cardScreens.get(size));
  }

  private void checkFrame(Card card, Canvas drawn, FrameSize size) {
    if (!options.view().equals(ViewCatalog.FIRST) || lab.view().nodes().isEmpty()) {
      return;
    }
    List<Integer> rows =
        IntStream.range(0, drawn.height())
            .filter(y -> drawn.targetAt(4, y) instanceof Selection.OfNode)
            .boxed()
            .toList();
    // A card that is read again may show a moment before the cluster.
    if (!rows.isEmpty() && !nodeRows.computeIfAbsent(size, first -> rows).equals(rows)) {
      report(card, "the nodes have moved to the rows " + rows + " at " + size);
    }
    String pane = "";
    List<String> lines = drawn.lines();
    for (int y = 0; y < screen(size).top(); y++) {
      Matcher heading = HEADING.matcher(lines.get(y));
      pane = heading.matches() ? heading.group(1) : pane;
      String own = paneOf(drawn.targetAt(1, y));
      if (!own.isEmpty() && !own.equals(pane)) {
        report(card, "row " + y + " is not below the heading " + own + " at " + size);
      }
    }
  }

  /** The heading of the pane that has this object; empty if it is in none. */
  private static String paneOf(@Nullable ClickTarget target) {
    if (target instanceof Selection.OfEntry) {
      return "Logs";
    }
    if (target instanceof Selection.OfChunk) {
      return "Chunks";
    }
    return target instanceof Selection && !(target instanceof Selection.OfNode) ? "Messages" : "";
  }

  private void checkText(Card card, Canvas drawn, int top, boolean afterOwnCommands) {
    String size = " at " + drawn.width() + "x" + drawn.height();
    List<String> lower = drawn.lines().subList(top, drawn.height());
    int width = lower.get(0).indexOf('┓');
    String box = letters(String.join("", drawn.part(0, top, width, drawn.height()).lines()));
    String text =
        CardLines.of(card, width - 3).stream()
            .map(CardLines.Row::styled)
            .collect(Collectors.joining());
    if (!box.contains(letters(text)) || !box.contains(letters(card.title()))) {
      report(card, "its text or title is cut" + size);
    }
    if (!afterOwnCommands && lower.stream().anyMatch(row -> row.contains("PgDn"))) {
      report(card, "the replies need paging" + size);
    }
  }

  private static String letters(String styled) {
    return Style.strip(styled).replaceAll("[^\\p{L}\\p{N}]", "");
  }

  private void awaitMarks(Card card, Predicate<String> due) {
    Supplier<List<String>> hidden = () -> hiddenMarks(card).stream().filter(due).toList();
    try {
      await()
          .pollInSameThread()
          .dontCatchUncaughtExceptions()
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(250))
          .atMost(MARKS_APPEAR)
          .until(() -> hidden.get().isEmpty());
    } catch (ConditionTimeoutException e) {
      hidden.get().forEach(mark -> report(card, "not visible: " + mark));
    }
  }

  private List<String> hiddenMarks(Card card) {
    if (card.picture().marks().isEmpty()) {
      return List.of();
    }
    List<CardMark> large = CardMarks.missing(draw(LARGE), card);
    Stream<CardMark> small = CardMarks.missing(draw(SMALL), card).stream();
    // A verdict inherits the marks of a task, which may have removed their objects.
    return (card.kind() == Card.Kind.VERDICT
            ? small.filter(mark -> !large.contains(mark))
            : Stream.concat(small, large.stream()))
        .distinct()
        .map(CardMark::words)
        .toList();
  }

  private void report(Card card, String problem) {
    problems.add("card %s (%s): %s".formatted(card.number(), card.title(), problem));
  }
}
