package sandstore.lab.linearizability;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.lab.linearizability.ValueGroups.Conflict;

/** The interval of each zone; see {@link ZoneAnalysis}. */
final class ValueIntervals {
  private final ValueGroups groups;
  private final List<Interval> all = new ArrayList<>();
  private @Nullable Conflict conflictInZone;

  /**
   * @param root the first value of the zone
   * @param first the moment of its first return; -1 for the initial value
   * @param last the moment of its last invocation
   */
  record Interval(int root, long first, int firstIndex, long last, int lastIndex) {
    /** A forward zone occupies the register from {@code first} to {@code last}. */
    boolean isForward() {
      return first < last;
    }

    /** Sorting by this moment gives a valid order of the zones, if one exists. */
    long moment() {
      return Math.min(first, last);
    }
  }

  ValueIntervals(ValueGroups groups) {
    this.groups = groups;
    for (int v = 0; v < groups.values() && conflictInZone == null; v++) {
      if (groups.isRoot(v)) {
        all.add(interval(v));
      }
    }
  }

  /** The zones in a valid order, if one exists. */
  List<Interval> ordered() {
    all.sort(Comparator.comparingLong(Interval::moment).thenComparing(Interval::isForward));
    return all;
  }

  private Interval interval(int root) {
    int first = root; // the value with the first return
    int last = root; // the value with the last invocation
    for (int v = groups.successor[root]; v >= 0; v = groups.successor[v]) {
      if (groups.firstReturn(v) < groups.lastInvocation(last) && conflictInZone == null) {
        conflictInZone = new Conflict(groups.firstReturn[v], groups.lastInvocation[last]);
      }
      first = groups.firstReturn(v) < groups.firstReturn(first) ? v : first;
      last = groups.lastInvocation(v) > groups.lastInvocation(last) ? v : last;
    }
    long from = groups.firstReturn(first);
    long to = groups.lastInvocation(last);
    return new Interval(root, from, groups.firstReturn[first], to, groups.lastInvocation[last]);
  }

  /** Finds two zones of which each must come before the other; null if there are none. */
  @Nullable Conflict findConflict() {
    if (conflictInZone != null) {
      return conflictInZone;
    }
    Interval forward = null; // the latest forward zone
    for (Interval next : ordered()) {
      if (forward != null && forward.first < next.last && next.first < forward.last) {
        return new Conflict(forward.firstIndex, forward.lastIndex, next.firstIndex, next.lastIndex);
      }
      if (next.isForward()) {
        forward = next;
      }
    }
    return null;
  }
}
