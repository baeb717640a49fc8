package sandstore.lab.chaos.soak;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** The totals of many trials. Pure. */
record SoakSummary(List<TrialResult> all) {
  long sum(ToLongFunction<TrialResult> count) {
    return all.stream().mapToLong(count).sum();
  }

  long faults() {
    return sum(r -> r.faults().size());
  }

  double seconds() {
    return all.stream().mapToDouble(TrialResult::seconds).sum();
  }

  /** Trials that broke an invariant. */
  List<TrialResult> violated() {
    return all.stream().filter(TrialResult::violated).toList();
  }

  /** Trials that broke nothing, but could not have found a bug. */
  List<TrialResult> vacuous() {
    return all.stream().filter(r -> !r.violated() && !r.vain().isEmpty()).toList();
  }

  /** The other trials that did not pass: a check had no verdict. */
  List<TrialResult> inconclusive() {
    return all.stream().filter(r -> !r.passed() && !r.violated() && r.vain().isEmpty()).toList();
  }

  /** The 95 % bound on the failure rate (rule of three), or the number of failed trials. */
  String bound() {
    int counted = all.size() - vacuous().size() - inconclusive().size();
    if (counted == 0) {
      return "no trial counts, so nothing is known";
    }
    if (!violated().isEmpty()) {
      return violated().size() + " of " + counted + " trials failed";
    }
    String percent = String.format(Locale.ROOT, "%.2f %%", Math.min(100, 300.0 / counted));
    return "no failure in %s trials: with 95 %% confidence less than 3/%s = %s of such trials fail"
        .formatted(counted, counted, percent);
  }

  /** How many faults of each kind there were. */
  Map<String, Long> kinds() {
    Map<String, Long> kinds = new TreeMap<>();
    all.forEach(r -> r.faults().forEach(f -> kinds.merge(f.nemesis(), 1L, Long::sum)));
    return kinds;
  }

  /** A line for a prompt. */
  String describe() {
    return "%s trials in %s min: ".formatted(all.size(), Math.round(seconds() / 60))
        + "%s writes acknowledged (%s during faults), "
            .formatted(sum(TrialResult::acknowledged), sum(TrialResult::during))
        + "%s lost, %s unknown, %s faults; "
            .formatted(sum(TrialResult::lost), sum(TrialResult::unknown), faults())
        + "%s broken, %s vacuous, %s not judged"
            .formatted(violated().size(), vacuous().size(), inconclusive().size());
  }
}
