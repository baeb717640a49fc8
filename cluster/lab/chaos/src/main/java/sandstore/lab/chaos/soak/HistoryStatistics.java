package sandstore.lab.chaos.soak;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import sandstore.lab.chaos.nemesis.ClockFaults;
import sandstore.lab.chaos.nemesis.StepResult;
import sandstore.lab.history.Operation;
import sandstore.lab.history.Operation.Outcome;

/** Counts over a history. Pure. */
final class HistoryStatistics {
  private static final int SIGNIFICANT_DIGITS = 3;

  private HistoryStatistics() {}

  /** Whether the operation is an acknowledged write. */
  static boolean acknowledged(Operation o) {
    return o.outcome() == Outcome.OK && !o.type().reads();
  }

  static long acknowledged(List<Operation> operations) {
    return operations.stream().filter(HistoryStatistics::acknowledged).count();
  }

  /** The number of writes that were acknowledged while a fault was active. */
  static long writesDuringFaults(List<Operation> operations, List<StepResult> faults) {
    return operations.stream()
        .filter(HistoryStatistics::acknowledged)
        .filter(write -> faults.stream().anyMatch(fault -> isDuring(write, fault)))
        .count();
  }

  /**
   * No write can end during a stop of the clock, so a write that has waited for the clock counts.
   */
  private static boolean isDuring(Operation write, StepResult fault) {
    boolean clock = fault.step().nemesis().equals(ClockFaults.NAME);
    return fault.beganNanos() <= write.returned()
        && (clock ? write.invoked() : write.returned()) <= fault.endedNanos();
  }

  static long unknown(List<Operation> operations) {
    return operations.stream().filter(o -> o.outcome() == Outcome.UNKNOWN).count();
  }

  /** The latencies of answered operations, grouped by the time of the answer. */
  static List<TrialResult.Bucket> buckets(List<Operation> operations, long startNanos) {
    TreeMap<Integer, List<Long>> micros = new TreeMap<>();
    for (Operation o : operations) {
      boolean answered = o.outcome() == Outcome.OK || o.outcome() == Outcome.MISMATCH;
      if (answered && o.returned() >= startNanos) {
        int at = (int) ((o.returned() - startNanos) / 1_000_000 / TrialResult.BUCKET_MILLIS);
        micros.computeIfAbsent(at, a -> new ArrayList<>()).add((o.returned() - o.invoked()) / 1000);
      }
    }
    return micros.entrySet().stream().map(e -> bucket(e.getKey(), e.getValue())).toList();
  }

  private static TrialResult.Bucket bucket(int at, List<Long> micros) {
    Histogram histogram = new Histogram(SIGNIFICANT_DIGITS);
    micros.forEach(histogram::recordValue);
    return new TrialResult.Bucket(
        at, micros.size(), histogram.getValueAtPercentile(50), histogram.getValueAtPercentile(99));
  }
}
