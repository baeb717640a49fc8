package sandstore.lab.linearizability;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import sandstore.lab.history.HistoryValue;
import sandstore.lab.history.Operation;

/**
 * Groups the operations of a register by value, and links the values that a compare-and-set turned
 * into each other. See {@link ZoneAnalysis}.
 *
 * <p>Values and operations are indices. Value 0 is the initial value.
 */
final class ValueGroups {
  private static final int NONE = -1;

  /** Marks a value that an operation saw but none wrote. */
  private static final int NEVER_WRITTEN = -2;

  final Operation[] operations;

  /** For each operation, the value that it read or expected, or {@link #NONE}. */
  final int[] saw;

  /** For each operation, the value that it wrote, or {@link #NONE}. */
  private final int[] wrote;

  /** For each value, the operation that wrote it; {@link #NONE} for the initial value. */
  final int[] writer;

  /** For each value that a compare-and-set wrote, the value that it replaced. */
  private final int[] predecessor;

  // For each value, as of the last call of findConflict: whether the register held it, which of its
  // operations returned first and was invoked last, and what a compare-and-set replaced it with.
  private final boolean[] present;
  final int[] firstReturn;
  final int[] lastInvocation;
  final int[] successor;

  /** The indices of operations that contradict each other. */
  record Conflict(List<Integer> operations) {
    Conflict(int... of) {
      this(Arrays.stream(of).filter(i -> i >= 0).distinct().boxed().toList());
    }
  }

  private ValueGroups(SubHistory history, Map<Object, Integer> numbers) {
    operations = history.operations().toArray(Operation[]::new);
    saw = new int[operations.length];
    wrote = new int[operations.length];
    writer = new int[numbers.size()];
    predecessor = new int[numbers.size()];
    present = new boolean[numbers.size()];
    firstReturn = new int[numbers.size()];
    lastInvocation = new int[numbers.size()];
    successor = new int[numbers.size()];
    writer[0] = NONE;
    predecessor[0] = NONE;
    for (int i = 0; i < operations.length; i++) {
      HistoryValue expected = operations[i].expected();
      saw[i] = expected == null ? NONE : numbers.getOrDefault(expected, NEVER_WRITTEN);
      wrote[i] = numbers.getOrDefault(operations[i].written(), NONE);
      if (wrote[i] >= 0) {
        writer[wrote[i]] = i;
        predecessor[wrote[i]] = saw[i];
      }
    }
  }

  /** Returns null unless this is a register without appends, and each value is written once. */
  static @Nullable ValueGroups of(SubHistory history) {
    if (!history.isPlainRegister() || history.starts().size() != 1) {
      return null;
    }
    Map<Object, Integer> numbers = new HashMap<>(Map.of(history.starts().get(0), 0));
    for (Operation o : history.operations()) {
      if (o.written() != null && numbers.put(o.written(), numbers.size()) != null) {
        return null;
      }
    }
    ValueGroups groups = new ValueGroups(history, numbers);
    return hasCycle(groups.predecessor) ? null : groups;
  }

  private static boolean hasCycle(int[] predecessor) {
    int[] walk = new int[predecessor.length]; // 1 + the start of the walk that visited it
    for (int v = 0; v < predecessor.length; v++) {
      int at = v;
      while (at >= 0 && walk[at] == 0) {
        walk[at] = v + 1;
        at = predecessor[at];
      }
      if (at >= 0 && walk[at] == v + 1) {
        return true;
      }
    }
    return false;
  }

  int values() {
    return writer.length;
  }

  /** The value to whose zone the operation belongs. */
  private int valueOf(int operation) {
    return wrote[operation] >= 0 ? wrote[operation] : saw[operation];
  }

  boolean isRoot(int value) {
    return present[value] && predecessor[value] < 0;
  }

  long firstReturn(int value) {
    int first = firstReturn[value];
    return value == 0 ? -1 : first < 0 ? Operation.NEVER : operations[first].returned();
  }

  long lastInvocation(int value) {
    return lastInvocation[value] < 0 ? -1 : operations[lastInvocation[value]].invoked();
  }

  /** The writers of the operation's value and of all its predecessors. */
  List<Integer> writersUpTo(int operation) {
    List<Integer> writers = new ArrayList<>();
    for (int v = valueOf(operation); v > 0; v = predecessor[v]) {
      writers.add(writer[v]);
    }
    return writers;
  }

  /** For a write that is pending at the moment, the operations that prove that it took effect. */
  List<Integer> proofOfEffect(int operation, long moment) {
    List<Integer> proof = new ArrayList<>();
    if (operations[operation].returned() > moment && wrote[operation] >= 0) {
      int v = wrote[operation];
      while (firstReturn[v] < 0 && successor[v] >= 0) {
        v = successor[v];
        proof.add(writer[v]);
      }
      if (firstReturn[v] >= 0) {
        proof.add(firstReturn[v]);
      }
    }
    return proof;
  }

  /**
   * Finds a contradiction in the prefix up to a moment; null if there is none. A pending write
   * counts when a client has seen its value.
   */
  @Nullable Conflict findConflict(long moment) {
    Arrays.fill(present, false);
    Arrays.fill(firstReturn, NONE);
    Arrays.fill(lastInvocation, NONE);
    Arrays.fill(successor, NONE);
    present[0] = true;
    for (int i = 0; i < operations.length; i++) {
      if (operations[i].returned() <= moment && !operations[i].mismatch()) {
        Conflict conflict = addReturn(i);
        if (conflict != null) {
          return conflict;
        }
      }
    }
    Conflict conflict = new ValueIntervals(this).findConflict();
    return conflict == null ? findImpossibleMismatch(moment) : conflict;
  }

  private @Nullable Conflict addReturn(int i) {
    int value = valueOf(i);
    if (value == NEVER_WRITTEN) {
      return new Conflict(i);
    }
    Conflict conflict = markPresent(value, i);
    if (conflict != null) {
      return conflict;
    }
    if (writer[value] >= 0 && operations[writer[value]].invoked() > operations[i].returned()) {
      return new Conflict(i, writer[value]);
    }
    int first = firstReturn[value];
    if (first < 0 || operations[i].returned() < operations[first].returned()) {
      firstReturn[value] = i;
    }
    lastInvocation[value] = invokedLater(lastInvocation[value], i);
    return null;
  }

  private int invokedLater(int last, int other) {
    return last < 0 || operations[other].invoked() > operations[last].invoked() ? other : last;
  }

  /** Records that the register held the value, and therefore also its predecessors. */
  private @Nullable Conflict markPresent(int value, int because) {
    for (int v = value; v >= 0 && !present[v]; v = predecessor[v]) {
      present[v] = true;
      lastInvocation[v] = invokedLater(lastInvocation[v], writer[v]);
      int of = predecessor[v];
      if (of == NEVER_WRITTEN) {
        return new Conflict(because, writer[v]);
      }
      if (of >= 0) {
        if (successor[of] >= 0) {
          return new Conflict(because, writer[v], writer[successor[of]]);
        }
        successor[of] = v;
      }
    }
    return null;
  }

  /**
   * Finds a compare-and-set that failed although the register held its expected value throughout.
   */
  private @Nullable Conflict findImpossibleMismatch(long moment) {
    for (int i = 0; i < operations.length; i++) {
      Operation o = operations[i];
      if (!o.mismatch() || o.returned() > moment || saw[i] < 0 || !present[saw[i]]) {
        continue;
      }
      int value = saw[i];
      int last = lastInvocation[value];
      if (successor[value] >= 0) {
        last = invokedLater(last, writer[successor[value]]);
      }
      if (firstReturn(value) < o.invoked() && last >= 0 && o.precedes(operations[last])) {
        return new Conflict(i, firstReturn[value], last);
      }
    }
    return null;
  }
}
