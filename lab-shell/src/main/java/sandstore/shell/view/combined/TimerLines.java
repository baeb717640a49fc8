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
import sandstore.shell.view.Selection;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.sequence.Sequence;
import sandstore.wire.NodeId;

/** Draws the timers below the sequence diagram, while the clock is stopped or slow. */
final class TimerLines {
  /** These kinds of timers show their remaining time on the line of each node. */
  private static final Map<String, String> IN_COLUMNS =
      Map.of("election", "election timeout", "heartbeat", "next heartbeat");

  private final NodeColumns columns;
  private final NextSteps steps;

  /** One row for each kind. */
  private final List<List<Timer>> kinds = new ArrayList<>();

  TimerLines(PictureContent content, NodeColumns columns) {
    this.columns = columns;
    if (content.view().clock().isNormal()) {
      steps = new NextSteps(List.of(), List.of());
      return;
    }
    steps = Sequence.steps(content.moment());
    kinds.addAll(
        steps.timers().stream()
            .collect(
                Collectors.groupingBy(TimerLines::kind, LinkedHashMap::new, Collectors.toList()))
            .values());
    if (content.view().clock().isSlow()) {
      // The timers keep their places, and the next one of another kind stands above them.
      List<Timer> next = isNext() && !hasColumns(kinds.get(0)) ? kinds.get(0) : List.of();
      kinds.removeIf(alike -> !hasColumns(alike) && !alike.equals(next));
      kinds.sort(
          Comparator.comparing(TimerLines::hasColumns)
              .thenComparing(alike -> kind(alike.get(0)), Comparator.reverseOrder()));
    }
  }

  /** A candidate has another timer than a follower, but both are election timeouts. */
  private static String kind(Timer timer) {
    return timer.kind().equals("vote") ? "election" : timer.kind();
  }

  private static boolean hasColumns(List<Timer> alike) {
    return IN_COLUMNS.containsKey(kind(alike.get(0)));
  }

  NextSteps steps() {
    return steps;
  }

  /** Whether the cluster waits for the first timer. */
  boolean isNext() {
    return steps.messages().isEmpty() && !steps.isIdle() && !kinds.isEmpty();
  }

  int rows() {
    return kinds.size();
  }

  /** Draws the timers of one kind. The first of them is the one that matters most. */
  void draw(Canvas line, int row) {
    List<Timer> timers = kinds.get(row);
    Timer first = timers.get(0);
    String label = IN_COLUMNS.get(kind(first));
    Ink ink = first.routine() ? Ink.DIM : Ink.PLAIN;
    if (label == null || columns.width < "in 999 ms ".length()) {
      String more = timers.size() > 1 ? " (and " + (timers.size() - 1) + " similar)" : "";
      line.fitted(
          ArrowLine.LABELS, 0, first.line() + more + " ", line.width() - ArrowLine.LABELS, ink);
      return;
    }
    int firstTime = columns.label + 1 + (columns.width - "in 999 ms ".length()) / 2;
    line.text(Math.min(ArrowLine.LABELS, firstTime - label.length() - 1), 0, label, ink);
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
