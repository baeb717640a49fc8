// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.chart;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sandstore.lab.chart.TimeSeries.Mark;
import sandstore.lab.chart.TimeSeries.Mark.Kind;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.NodeFault;
import sandstore.lab.view.SafetySetting;
import sandstore.proto.Event;
import sandstore.proto.NodeRule;
import sandstore.shell.view.NodeLabels;
import sandstore.shell.view.TimeSteps;
import sandstore.shell.view.draw.Sign;

/** Collects the marks of a time series: faults, their ends, and new leaders. Not thread-safe. */
public final class ChartMarks {
  private static final int KEPT = 200;
  private static final long NANOS = 1_000_000_000;

  /** One command reports an event for each node or link within this time. They share a mark. */
  private static final long TOGETHER_NANOS = NANOS / 10;

  private final Deque<Mark> marks = new ArrayDeque<>();
  private final Map<String, NodeRule> rules = new HashMap<>();
  private long lastNanos;

  /** The second of the lab's clock that has this time. */
  public static long second(long nanos) {
    return Math.floorDiv(nanos, NANOS);
  }

  static Sign sign(Mark mark) {
    return switch (mark.kind()) {
      case FAULT -> Sign.FAULT;
      case HEALED -> Sign.HEALED;
      case LEADER -> Sign.LEADER;
    };
  }

  /** Takes the next event. */
  public void add(LabEvent at) {
    if (!TimeSteps.isMark(at.event())) {
      return;
    }
    Mark mark = mark(second(at.receivedNanos()), at.event());
    Mark last = marks.peekLast();
    if (last == null
        || last.kind() != mark.kind()
        || at.receivedNanos() - lastNanos > TOGETHER_NANOS) {
      marks.add(mark);
    }
    lastNanos = at.receivedNanos();
    if (marks.size() > KEPT) {
      marks.remove();
    }
  }

  /** The marks so far, oldest first. */
  public List<Mark> all() {
    return List.copyOf(marks);
  }

  private Mark mark(long second, Event e) {
    return switch (e.getKindCase()) {
      case NODE_EXITED -> new Mark(second, Kind.FAULT, e.getNodeExited().getNode() + " dead");
      case NODE_SPAWNED -> new Mark(second, Kind.HEALED, e.getNodeSpawned().getNode() + " starts");
      case NODE_PAUSED -> new Mark(second, Kind.FAULT, e.getNodePaused().getNode() + " paused");
      case NODE_RESUMED -> new Mark(second, Kind.HEALED, e.getNodeResumed().getNode() + " runs");
      case POWER_LOST -> new Mark(second, Kind.FAULT, "power loss");
      case BYTES_FLIPPED -> new Mark(second, Kind.FAULT, "damage");
      case DISK_FAILED -> new Mark(second, Kind.FAULT, "disk error");
      case FAULT_SET ->
          e.getFaultSet().hasNodeRule()
              ? changed(second, e.getFaultSet().getNodeRule())
              : new Mark(second, Kind.FAULT, e.getFaultSet().hasHoldRule() ? "hold" : "link fault");
      case FAULT_CLEARED ->
          e.getFaultCleared().hasNodeRule()
              ? changed(second, NodeFault.none(e.getFaultCleared().getNodeRule().getNode()))
              : new Mark(second, Kind.HEALED, "healed");
      case ROLE_CHANGED -> new Mark(second, Kind.LEADER, e.getNode() + " leads");
      default -> new Mark(second, Kind.FAULT, "");
    };
  }

  /** An event has the whole rule of a node, and the mark names the difference. */
  private Mark changed(long second, NodeRule rule) {
    NodeRule before = rules.getOrDefault(rule.getNode(), NodeFault.none(rule.getNode()));
    rules.put(rule.getNode(), rule);
    List<String> faults = NodeLabels.injected(rule);
    List<String> earlier = NodeLabels.injected(before);
    for (SafetySetting setting : SafetySetting.values()) {
      if (setting.isOff(rule) != setting.isOff(before)) {
        return setting.isOff(rule)
            ? new Mark(second, Kind.FAULT, setting.word() + " off")
            : new Mark(second, Kind.HEALED, setting.word() + " on");
      }
    }
    List<String> added = faults.stream().filter(fault -> !earlier.contains(fault)).toList();
    return NodeFault.isFault(rule) && faults.size() >= earlier.size()
        ? new Mark(second, Kind.FAULT, String.join(", ", added))
        : new Mark(second, Kind.HEALED, "healed");
  }
}
