package sandstore.lab.linearizability;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sandstore.lab.history.HistoryValue;
import sandstore.lab.history.Operation;
import sandstore.lab.history.Operation.Outcome;

/**
 * Removes operations that cannot change the verdict: those that did not happen, and reads with an
 * unknown outcome.
 *
 * <p>A write with an unknown outcome stays open for ever, and each open write doubles the search.
 * If its value is unique, the reads help:
 *
 * <ul>
 *   <li>If a client saw the value, the write took effect before the first such operation returned.
 *       The write gets that return.
 *   <li>If no client saw the value, nothing depends on the write, and it is removed. Exception: the
 *       write stays if it may have made a compare-and-set fail.
 * </ul>
 */
final class HistoryPruning {
  private HistoryPruning() {}

  static SubHistory prune(SubHistory history) {
    SubHistory kept = history.filter(Operation::affectsVerdict);
    // After an append, a client sees a value only as a part of a longer one.
    return kept.isPlainRegister() ? kept.with(boundUnknownWrites(kept)) : kept;
  }

  private static List<Operation> boundUnknownWrites(SubHistory history) {
    Map<HistoryValue, Long> firstSeen = new HashMap<>();
    long lastMismatch = -1;
    for (Operation o : history.operations()) {
      HistoryValue seen = o.seen();
      if (seen != null) {
        firstSeen.merge(seen, o.returned(), Math::min);
      }
      if (o.mismatch()) {
        lastMismatch = Math.max(lastMismatch, o.returned());
      }
    }
    Set<Object> unique = history.uniqueValues();
    List<Operation> bounded = new ArrayList<>();
    for (Operation o : history.operations()) {
      HistoryValue written = o.outcome() == Outcome.UNKNOWN ? o.written() : null;
      if (written == null || !unique.contains(written)) {
        bounded.add(o);
        continue;
      }
      Long seen = firstSeen.get(written);
      if (seen != null) {
        // A value that was seen before its write is a violation. The engines report it.
        bounded.add(seen < o.invoked() ? o : o.returningBy(seen));
      } else if (lastMismatch >= o.invoked()) {
        bounded.add(o);
      }
    }
    return bounded;
  }
}
