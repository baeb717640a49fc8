package sandstore.lab.linearizability;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sandstore.lab.history.History;
import sandstore.lab.history.HistoryValue;
import sandstore.lab.history.Operation;

/** Checks whether a history is linearizable, and finds a counterexample if it is not. */
public final class Checker {
  private final long bytes;

  /**
   * @param bytes the memory limit for each of the two searches; above it, the verdict is unknown
   */
  public Checker(long bytes) {
    this.bytes = bytes;
  }

  /** A checker that uses at most half of the heap, and at most 800 MiB. */
  public static Checker withDefaultMemory() {
    return new Checker(Math.min(400L << 20, Runtime.getRuntime().maxMemory() / 4));
  }

  /** Receives the number of checked keys after each key. */
  public interface Progress {
    void onKeyChecked(int keys, int of);
  }

  /**
   * Checks each key separately. An interrupt stops the check.
   *
   * @param start the initial value of each key
   * @param startKnown if false, any value that a client saw may also be the initial value
   * @throws IllegalArgumentException if one key has operations of different models
   */
  public CheckResult check(
      History history, HistoryValue start, boolean startKnown, Progress progress)
      throws InterruptedException {
    List<SubHistory> keys = new HistoryPartition(start, startKnown).split(history);
    List<String> unknown = new ArrayList<>(history.gaps());
    List<String> wrong = new ArrayList<>();
    Optional<Counterexample> example = Optional.empty();
    int checked = 0;
    try (EngineRace engines = new EngineRace(bytes)) {
      for (SubHistory whole : keys) {
        SubHistory pruned = HistoryPruning.prune(whole);
        EngineResult result = ZoneAnalysis.check(pruned, MemoryBudget.of(bytes));
        if (result.verdict() == Verdict.UNKNOWN) {
          result = engines.run(pruned);
        }
        Operation culprit = result.culprit();
        if (culprit != null) {
          wrong.add(whole.key());
          if (example.isEmpty()) {
            CounterexampleSearch search = new CounterexampleSearch(pruned, culprit, bytes, engines);
            example = Optional.of(search.run(whole.operations(), history.faults()));
          }
        } else if (result.verdict() == Verdict.UNKNOWN) {
          String subject = whole.key().isEmpty() ? "operations" : "operations on " + whole.key();
          unknown.add(
              "the %s %s could not be judged: %s".formatted(pruned.size(), subject, result.why()));
        }
        progress.onKeyChecked(++checked, keys.size());
      }
    }
    Verdict withoutViolation = unknown.isEmpty() ? Verdict.LINEARIZABLE : Verdict.UNKNOWN;
    Verdict verdict = wrong.isEmpty() ? withoutViolation : Verdict.NOT_LINEARIZABLE;
    List<String> models = keys.stream().map(k -> k.model().name()).distinct().toList();
    int operations = history.operations().size();
    return new CheckResult(verdict, operations, keys.size(), models, unknown, example, wrong);
  }
}
