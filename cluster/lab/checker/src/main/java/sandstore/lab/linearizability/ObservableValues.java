package sandstore.lab.linearizability;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import sandstore.lab.history.HistoryValue;
import sandstore.lab.history.Operation;
import sandstore.lab.history.Operation.Outcome;
import sandstore.lab.history.OperationType;

/**
 * Finds the values that an operation on a register could have seen. A value is possible if the
 * history becomes linearizable when a read of that value replaces the operation. Operations with an
 * unknown outcome count, because they may have taken effect.
 *
 * @param history the operations on the key, at least from shortly before the culprit
 */
record ObservableValues(SubHistory history, Operation culprit, EngineRace engines) {
  private static final int MAX_VALUES = 40;
  private static final int MAX_OPERATIONS = 400;

  /**
   * Returns the values, or an empty set if the search would be expensive.
   *
   * @param unpruned all operations on the key
   */
  Set<Object> find(List<Operation> unpruned) throws InterruptedException {
    SubHistory before = history.until(culprit);
    boolean observes = culprit.seen() != null || culprit.mismatch();
    if (!before.isPlainRegister() || !observes || before.size() > MAX_OPERATIONS) {
      return Set.of();
    }
    Set<Object> candidates = new LinkedHashSet<>(before.starts());
    before.operations().stream()
        .filter(o -> o.number() != culprit.number())
        .map(Operation::written)
        .flatMap(Stream::ofNullable)
        .forEach(candidates::add);
    if (candidates.size() > MAX_VALUES) {
      return Set.of();
    }
    Set<Object> found = new LinkedHashSet<>();
    for (Object value : candidates) {
      if (isReadable(before, (HistoryValue) value, List.of())) {
        found.add(value);
      }
    }
    List<Integer> kept = history.operations().stream().map(Operation::number).toList();
    for (Operation o : unpruned) {
      HistoryValue value = o.outcome() == Outcome.UNKNOWN ? o.written() : null;
      if (value == null
          || culprit.precedes(o)
          || kept.contains(o.number())
          || found.contains(value)) {
        continue;
      }
      // A pruned write can always take effect last. A compare-and-set needs its expected value.
      if (o.is(OperationType.WRITE)
          || (found.size() < MAX_VALUES && isReadable(before, value, List.of(o)))) {
        found.add(value);
      }
    }
    return found;
  }

  private boolean isReadable(SubHistory before, HistoryValue value, List<Operation> more)
      throws InterruptedException {
    List<Operation> operations = new ArrayList<>(before.operations());
    operations.replaceAll(o -> o.number() == culprit.number() ? culprit.asRead(value) : o);
    operations.addAll(more);
    operations.sort(Comparator.comparingLong(Operation::invoked));
    return engines.run(before.with(operations)).verdict() == Verdict.LINEARIZABLE;
  }
}
