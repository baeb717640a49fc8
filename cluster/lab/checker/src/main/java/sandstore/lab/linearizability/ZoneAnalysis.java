package sandstore.lab.linearizability;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import sandstore.lab.history.Operation;
import sandstore.lab.history.Operation.Outcome;
import sandstore.lab.linearizability.ValueGroups.Conflict;

/**
 * Checks a register without a search, if each value is written only once.
 *
 * <p>Each read then identifies its write. A write and the reads of its value are adjacent in every
 * valid order. If a compare-and-set replaces the value, it and its reads follow directly. Such a
 * group is a <i>zone</i>. A zone must come before another if one of its operations returned before
 * one of the other's was invoked. The history is linearizable unless two zones must each come
 * before the other (a longer cycle always contains such a pair). So the engine compares one
 * interval for each zone: from its first return to its last invocation.
 *
 * <p>A failed compare-and-set belongs to no zone. It is a violation if the register held the
 * expected value throughout. Otherwise it needs a place in the order of the zones. The engine tries
 * one order. If that fails, the verdict is unknown, and the searches take over.
 *
 * <p>Gibbons and Korach, "Testing shared memories" (1997), section 4.
 */
final class ZoneAnalysis {
  private static final int OPERATION_BYTES = 100;

  private ZoneAnalysis() {}

  static EngineResult check(SubHistory history, MemoryBudget budget) {
    if (!budget.reserve((long) OPERATION_BYTES * history.size())) {
      return budget.exhausted();
    }
    ValueGroups groups = ValueGroups.of(history);
    if (groups == null) {
      return EngineResult.unknown("a value is written more than once");
    }
    if (groups.findConflict(Operation.NEVER - 1) != null) {
      return EngineResult.violation(earliest(groups, history));
    }
    return CompareAndSetPlacement.allFit(groups)
        ? EngineResult.LINEARIZABLE
        : EngineResult.unknown("a failed compare-and-set does not fit the order of the zones");
  }

  /**
   * Returns a few operations that contradict each other, with the writers of their values; null if
   * this engine finds no contradiction.
   */
  static @Nullable List<Operation> contradiction(SubHistory history, Operation culprit) {
    ValueGroups groups = ValueGroups.of(history);
    Conflict conflict = groups == null ? null : groups.findConflict(culprit.returned());
    if (groups == null || conflict == null) {
      return null;
    }
    Set<Integer> needed = new TreeSet<>(conflict.operations());
    needed.add(history.operations().indexOf(culprit));
    for (int i : List.copyOf(needed)) {
      needed.addAll(groups.proofOfEffect(i, culprit.returned()));
    }
    for (int i : List.copyOf(needed)) {
      needed.addAll(groups.writersUpTo(i));
    }
    return needed.stream().map(i -> history.operations().get(i)).toList();
  }

  /** The first operation whose return causes a contradiction. */
  private static Operation earliest(ValueGroups groups, SubHistory history) {
    List<Operation> returns = history.filter(o -> o.outcome() != Outcome.UNKNOWN).byReturn();
    int low = -1;
    int high = returns.size() - 1;
    while (high - low > 1) {
      int middle = (low + high) >>> 1;
      boolean conflicts = groups.findConflict(returns.get(middle).returned()) != null;
      low = conflicts ? low : middle;
      high = conflicts ? middle : high;
    }
    return returns.get(high);
  }
}
