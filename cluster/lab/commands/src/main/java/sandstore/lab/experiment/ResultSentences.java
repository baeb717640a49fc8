// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import sandstore.lab.chart.DotPlot;
import sandstore.lab.reply.Style;
import sandstore.lab.statistics.Difference;
import sandstore.lab.statistics.Samples;
import sandstore.wire.text.English;

/** Says what the trials of an experiment show, and what they do not show. Pure. */
final class ResultSentences {
  /** A trial counts as disturbed from this percentage of other load. */
  static final int BUSY_PERCENT = 30;

  private static final int MAX_LISTED = 4;
  private static final int MAX_FAILURES = 3;

  private ResultSentences() {}

  /** The differences in one measure. */
  static List<String> differences(ExperimentResult result, DotPlot chart) {
    List<ExperimentResult.Comparison> decided =
        result.comparisons(chart.title()).stream()
            .filter(pair -> pair.difference().verdict() != Difference.Verdict.UNDECIDED)
            .toList();
    if (decided.size() <= MAX_LISTED) {
      return decided.stream().map(pair -> difference(pair, chart)).toList();
    }
    List<String> noise =
        decided.stream()
            .filter(pair -> pair.difference().verdict() == Difference.Verdict.NOISE)
            .map(pair -> pair.first() + " against " + pair.second())
            .toList();
    String real =
        "%s of %s neighbouring variants differ by more than the noise"
            .formatted(decided.size() - noise.size(), decided.size());
    return noise.isEmpty()
        ? List.of(real)
        : List.of(real, "within the noise: " + String.join("; ", noise));
  }

  static String difference(ExperimentResult.Comparison pair, DotPlot chart) {
    Difference difference = pair.difference();
    String both = pair.first() + " and " + pair.second();
    return switch (difference.verdict()) {
      case UNDECIDED -> "too few rounds to compare " + both;
      case NOISE -> "the difference between " + both + " is within the noise";
      case HIGHER -> higher(pair.second(), pair.first(), difference, chart);
      case LOWER ->
          higher(
              pair.first(),
              pair.second(),
              new Difference(Samples.of(difference.pairs().values(), value -> -value)),
              chart);
    };
  }

  private static String higher(String high, String low, Difference by, DotPlot chart) {
    return "%s is higher than %s by %s (%s)"
        .formatted(
            high,
            low,
            chart.unit().precise(by.pairs().median()),
            chart.describe(by.interval().orElseThrow()));
  }

  /** All that limits the trust in the result. */
  static List<String> warnings(ExperimentResult result) {
    List<String> warnings = new ArrayList<>();
    List<TrialRecord> trials = result.trials();
    if (!result.isComplete()) {
      warnings.add(
          "only %s of %s have run"
              .formatted(trials.size(), English.count(result.planned(), "trial")));
    }
    if (result.comparisons(result.mainChart().title()).stream()
        .anyMatch(pair -> pair.difference().verdict() == Difference.Verdict.UNDECIDED)) {
      warnings.add(
          "a difference can be chance: a comparison needs "
              + Difference.MIN_PAIRS
              + " rounds with a result of both variants");
    }
    List<TrialRecord> failed = trials.stream().filter(TrialRecord::hasFailed).toList();
    if (!failed.isEmpty()) {
      warnings.add(
          "%s of %s failed; the medians leave failed trials out, so they can look too good"
              .formatted(failed.size(), English.count(trials.size(), "trial")));
      failed.stream().limit(MAX_FAILURES).map(ResultSentences::failure).forEach(warnings::add);
    }
    List<Integer> loads =
        trials.stream()
            .map(TrialRecord::otherLoad)
            .filter(Objects::nonNull)
            .filter(load -> load >= BUSY_PERCENT)
            .toList();
    if (!loads.isEmpty()) {
      warnings.add(
          "the machine was busy in %s of %s: other programs used up to %s %% of its processors"
              .formatted(
                  loads.size(), English.count(trials.size(), "trial"), Collections.max(loads)));
    }
    List<String> used =
        result
            .experiment()
            .allSteps()
            .flatMap(step -> Variant.namesIn(step.text()).stream())
            .toList();
    result.experiment().variables().stream()
        .map(Experiment.Variable::name)
        .filter(name -> !used.contains(name))
        .forEach(name -> warnings.add("no line uses $" + name + ", so its variants are equal"));
    return warnings;
  }

  static String failure(TrialRecord trial) {
    return Style.sanitize(trial.variant() + ", trial " + trial.trial() + ", " + trial.failure());
  }

  /** Such as {@code 3 variants, 12 trials of each, seed 1}. */
  static String plan(ExperimentResult result) {
    int variants = result.experiment().variants().size();
    String trials = English.count(result.header().trials(), "trial");
    return (variants == 1 ? trials : variants + " variants, " + trials + " of each")
        + ", seed "
        + result.header().seed();
  }

  /**
   * Our median of the first measure beside what the paper reports, below a header; empty without a
   * paper.
   */
  static List<List<String>> besidePaper(ExperimentResult result) {
    DotPlot chart = result.mainChart();
    Map<String, String> published = result.experiment().published();
    var rows =
        chart.rows().stream()
            .filter(row -> published.containsKey(row.name()))
            .map(row ->
                List.of(row.name(), chart.median(row), published.getOrDefault(row.name(), "")));
    return published.isEmpty()
        ? List.of()
        : Stream.concat(Stream.of(List.of(chart.title(), "here", "in the paper")), rows).toList();
  }
}
