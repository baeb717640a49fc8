package sandstore.lab.linearizability;

import java.util.List;
import java.util.Optional;
import sandstore.lab.history.Operation;

/**
 * Finds the culprit: the operation whose return ends the shortest prefix that is not linearizable.
 * An engine with lookahead may name an earlier return.
 */
final class CulpritSearch {
  /** Returns true if a history is certainly not linearizable. */
  interface Oracle {
    boolean rejects(SubHistory history) throws InterruptedException;
  }

  private CulpritSearch() {}

  /**
   * Doubles the step until a prefix is rejected, then does a binary search.
   *
   * @param earliest the culprit does not return before this operation
   * @param ahead how many later returns to try
   * @return empty if the culprit is not among them
   */
  static Optional<Operation> find(SubHistory history, Operation earliest, int ahead, Oracle oracle)
      throws InterruptedException {
    List<Operation> returns =
        history.filter(o -> !o.open() && o.returned() >= earliest.returned()).byReturn();
    int low = -1; // the prefix up to this return is linearizable
    int last = Math.min(returns.size() - 1, ahead);
    int high = low;
    boolean found = false;
    for (int step = 1; !found && high < last; step *= 2) {
      low = high;
      high = Math.min(high + step, last);
      found = oracle.rejects(history.until(returns.get(high)));
    }
    if (!found) {
      return Optional.empty();
    }
    while (high - low > 1) {
      int middle = (low + high) / 2;
      boolean impossible = oracle.rejects(history.until(returns.get(middle)));
      low = impossible ? low : middle;
      high = impossible ? middle : high;
    }
    return Optional.of(returns.get(high));
  }
}
