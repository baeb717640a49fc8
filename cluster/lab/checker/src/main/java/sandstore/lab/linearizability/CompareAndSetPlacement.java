package sandstore.lab.linearizability;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import sandstore.lab.history.Operation;

/**
 * Inserts the failed compare-and-sets into one order of all other operations; see {@link
 * ZoneAnalysis}. The place of an inserted operation is the number of other operations before it.
 */
final class CompareAndSetPlacement {
  private final ValueGroups groups;
  private final Operation[] operations;

  /** For each operation, its place in the order, from 1; 0 if it has no place yet. */
  private final int[] place;

  /** For each value, the first and the last place at which the register holds it. */
  private final int[] from;

  private final int[] to;
  private int total;

  private CompareAndSetPlacement(ValueGroups groups) {
    this.groups = groups;
    operations = groups.operations;
    place = new int[operations.length];
    from = new int[groups.values()];
    to = new int[groups.values()];
  }

  /** Whether all of them fit into this order. If not, they may still fit into another order. */
  static boolean allFit(ValueGroups groups) {
    return Arrays.stream(groups.operations).noneMatch(Operation::mismatch)
        || new CompareAndSetPlacement(groups).placeAll();
  }

  /** Puts each failed compare-and-set as early as possible, then checks the real-time order. */
  private boolean placeAll() {
    List<Integer> byInvocation = sortedBy(Operation::invoked);
    List<Integer> byReturn = sortedBy(Operation::returned);
    orderZones(byInvocation);
    int returned = 0;
    int earliest = 0; // the highest place of all operations that have returned
    int lastMismatch = 0; // the same for failed compare-and-sets only
    for (int i : byInvocation) {
      while (operations[byReturn.get(returned)].precedes(operations[i])) {
        int before = byReturn.get(returned++);
        earliest = Math.max(earliest, place[before]);
        if (operations[before].mismatch()) {
          lastMismatch = Math.max(lastMismatch, place[before]);
        }
      }
      if (operations[i].mismatch()) {
        place[i] = firstPlaceWithout(groups.saw[i], earliest);
        if (place[i] > total) {
          return false;
        }
      } else if (place[i] > 0 && place[i] <= lastMismatch) {
        return false;
      }
    }
    return true;
  }

  private int firstPlaceWithout(int value, int earliest) {
    boolean written = value >= 0 && from[value] >= 0 && from[value] <= earliest;
    return written ? Math.max(earliest, to[value] + 1) : earliest;
  }

  private void orderZones(List<Integer> byInvocation) {
    Map<Integer, List<Integer>> readers = new HashMap<>();
    for (int i : byInvocation) {
      if (operations[i].type().reads()) {
        readers.computeIfAbsent(groups.saw[i], v -> new ArrayList<>()).add(i);
      }
    }
    Arrays.fill(from, -1);
    for (ValueIntervals.Interval zone : new ValueIntervals(groups).ordered()) {
      for (int v = zone.root(); v >= 0; v = groups.successor[v]) {
        if (groups.writer[v] >= 0) {
          place[groups.writer[v]] = ++total;
        }
        from[v] = total;
        for (int reader : readers.getOrDefault(v, List.of())) {
          place[reader] = ++total;
        }
        to[v] = total;
      }
    }
  }

  private List<Integer> sortedBy(ToLongFunction<Operation> moment) {
    Comparator<Integer> order = Comparator.comparingLong(i -> moment.applyAsLong(operations[i]));
    return IntStream.range(0, operations.length).boxed().sorted(order).toList();
  }
}
