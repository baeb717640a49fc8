// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import sandstore.lab.eventtext.ClockSentences;
import sandstore.lab.step.NextSteps;
import sandstore.lab.step.NextSteps.Timer;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.shell.view.Selection;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.network.MessageFlight;
import sandstore.shell.view.network.MessageRow;
import sandstore.shell.view.network.MessageRows;
import sandstore.wire.NodeId;

/**
 * Draws what can happen next while the clock is stopped or slow: each message at its place between
 * sender and receiver, and then the timers.
 */
record NextRows(PictureContent content, NodeColumns columns, MessageArrows arrows) {
  /** These kinds of timers show their remaining time in the column of each node. */
  private static final Map<String, String> IN_COLUMNS =
      Map.of("election", "election timeout", "heartbeat", "next heartbeat");

  String title() {
    return content.view().clock().isSlow()
        ? "Messages in flight"
        : content.options().showsPresent() ? "What can happen next" : "What could happen next";
  }

  /** How to use a list of so many rows, and what does not fit into it. */
  String note(int rows) {
    int hidden = content.messages().size() - rows;
    String more = hidden > 0 ? hidden + " more" : "";
    if (!content.options().showsPresent()) {
      return more;
    }
    String hint;
    if (content.options().mode() == ViewOptions.Mode.COMMANDING) {
      hint = "press Esc to use the keys";
    } else if (content.view().clock().isSlow()) {
      hint = "m or a click catches one";
    } else if (content.selection() instanceof Selection.OfHeld) {
      hint = content.messages().size() > 1 ? "↑ ↓ pick another" : "";
    } else if (steps().isIdle()) {
      hint = "nothing, until a write or a fault";
    } else {
      hint =
          steps().messages().isEmpty()
              ? "N runs the clock to ▸"
              : "N delivers ▸, m picks a message";
    }
    return more.isEmpty() ? hint : more + "; " + hint;
  }

  private NextSteps steps() {
    return MessageRows.steps(content.moment());
  }

  void draw(Canvas canvas) {
    NextSteps steps = steps();
    boolean stopped = content.view().clock().isStopped();
    List<List<Timer>> timers =
        new ArrayList<>(
            steps.timers().stream()
                .collect(
                    Collectors.groupingBy(NextRows::kind, LinkedHashMap::new, Collectors.toList()))
                .values());
    int y = 0;
    long marked = content.messages().stream().filter(row -> !arrows.marksOn(row).isEmpty()).count();
    if (marked < canvas.height()
        && steps.messages().isEmpty()
        && !steps.isIdle()
        && (stopped || !hasColumns(timers.get(0)))) {
      timers(canvas.rows(y++, 1), timers.remove(0)); // the cluster waits for this timer
    }
    List<MessageRow> messages = content.messages();
    if (stopped && y > 0) {
      canvas.put(0, 0, '▸', Ink.TITLE);
    }
    for (MessageRow row : arrows.choose(messages, canvas.height() - y, 0)) {
      Canvas line = canvas.rows(y++, 1);
      boolean isNext = stopped && !steps.messages().isEmpty() && row.equals(messages.get(0));
      if (isNext) {
        line.put(0, 0, '▸', Ink.TITLE);
      }
      arrows.label(line, isNext && !arrows.marksOn(row).isEmpty() ? 1 : 0, row);
      if (row.id() instanceof Selection.OfHeld id) {
        content.view().heldMessages().held(id.id()).ifPresent(held -> message(line, row, held));
      }
    }
    if (!stopped) {
      // Messages come and go all the time. The timers keep their places below them.
      timers.removeIf(alike -> !hasColumns(alike));
      timers.sort(Comparator.comparing(alike -> kind(alike.get(0)), Comparator.reverseOrder()));
      y = Math.max(y, canvas.height() - timers.size());
    }
    for (List<Timer> alike : timers) {
      timers(canvas.rows(y++, 1), alike);
    }
  }

  /** A candidate has another timer than a follower, but both are election timeouts. */
  private static String kind(Timer timer) {
    return timer.kind().equals("vote") ? "election" : timer.kind();
  }

  private static boolean hasColumns(List<Timer> alike) {
    return IN_COLUMNS.containsKey(kind(alike.get(0)));
  }

  private void message(Canvas line, MessageRow row, Held held) {
    boolean chosen = row.id().equals(content.selection());
    int from = columns.middle(held.from());
    int to = columns.middle(held.to());
    int toward = to < from ? -1 : 1;
    int cells = Math.abs(to - from);
    double way = MessageFlight.way(content.view(), held, content.moment().nowNanos());
    int place = 1 + (int) Math.round(way * Math.max(0, cells - 2));
    for (int i = 1; i < cells; i++) {
      line.put(from + toward * i, 0, i < place ? '━' : '┄', row.ink());
    }
    if (content.view().clock().isStopped()) {
      arrows.name(line, held);
    }
    line.put(from, 0, '●', row.ink());
    line.put(to, 0, to < from ? '◀' : '▶', row.ink());
    line.put(
        from + toward * place,
        0,
        MessageFlight.travels(content.view(), held) ? '■' : '‖',
        chosen ? Ink.STRONG : row.ink());
  }

  /** Draws the timers of one kind. The first of them is the one that matters most. */
  private void timers(Canvas line, List<Timer> timers) {
    Timer first = timers.get(0);
    String label = IN_COLUMNS.get(kind(first));
    Ink ink = first.routine() ? Ink.DIM : Ink.PLAIN;
    if (label == null || columns.width < "in 999 ms ".length()) {
      String more = timers.size() > 1 ? " (and " + (timers.size() - 1) + " similar)" : "";
      line.fitted(1, 0, first.line() + more, line.width() - 1, ink);
      return;
    }
    line.text(1, 0, label, ink);
    Set<NodeId> open = new HashSet<>(columns.nodes);
    for (Timer timer : timers) {
      if (open.remove(timer.node())) {
        String time = "in " + ClockSentences.duration(timer.remainingNanos());
        Canvas cell = line.part(columns.left(timer.node()), 0, columns.width - 1, 1);
        cell.onClick(new Selection.OfNode(timer.node()));
        cell.text(
            Math.max(0, (cell.width() - time.length()) / 2),
            0,
            time,
            timer.routine() ? Ink.DIM : timer.equals(first) ? Ink.STRONG : Ink.PLAIN);
      }
    }
  }
}
