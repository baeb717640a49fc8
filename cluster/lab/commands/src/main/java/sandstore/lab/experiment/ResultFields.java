// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import com.google.common.collect.Streams;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import sandstore.lab.chart.ChartUnit;
import sandstore.lab.chart.DotPlot;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.statistics.Difference;
import sandstore.lab.statistics.Samples;

/**
 * The result of an experiment. Durations are in milliseconds.
 *
 * @param planned the trials of all variants
 * @param warnings what limits the trust in the result
 * @param trials in the order in which they ran
 * @param files those that were written
 */
@ResultKind("experiment")
record ResultFields(
    String name,
    String title,
    long seed,
    int planned,
    String machine,
    List<Measure> measures,
    List<String> warnings,
    List<TrialRecord> trials,
    List<Path> files) {
  /**
   * One measure.
   *
   * @param unit millis, bytes, percent, count or number
   */
  record Measure(String name, ChartUnit unit, List<Row> variants, List<Pair> differences) {}

  /**
   * One variant.
   *
   * @param values by variable
   * @param median absent without samples
   * @param interval of the median, at 95 %; absent with fewer than six samples
   * @param paper what a paper reports
   */
  record Row(
      String name,
      Map<String, String> values,
      List<Double> samples,
      int failed,
      @Nullable Double median,
      Samples.@Nullable Interval interval,
      @Nullable String paper) {}

  /**
   * Two neighbouring variants.
   *
   * @param verdict on the second one: higher, lower, noise or undecided
   * @param interval of the second minus the first
   */
  record Pair(
      String first,
      String second,
      Difference.Verdict verdict,
      Samples.@Nullable Interval interval) {}

  static ResultFields of(ExperimentResult result, List<Path> files) {
    Experiment experiment = result.experiment();
    return new ResultFields(
        experiment.name(),
        experiment.title(),
        result.header().seed(),
        result.planned(),
        result.header().machine(),
        result.charts().stream().map(chart -> measure(result, chart)).toList(),
        ResultSentences.warnings(result),
        result.trials(),
        files);
  }

  private static Measure measure(ExperimentResult result, DotPlot chart) {
    Map<String, String> published =
        chart.equals(result.mainChart()) ? result.experiment().published() : Map.of();
    List<Row> rows =
        Streams.zip(
                result.experiment().variants().stream(),
                chart.rows().stream(),
                (variant, row) ->
                    new Row(
                        row.name(),
                        variant.values(),
                        row.samples().values(),
                        row.failed(),
                        row.samples().isEmpty() ? null : row.samples().median(),
                        row.samples().interval().orElse(null),
                        published.get(row.name())))
            .toList();
    List<Pair> pairs =
        result.comparisons(chart.title()).stream()
            .map(pair ->
                new Pair(
                    pair.first(),
                    pair.second(),
                    pair.difference().verdict(),
                    pair.difference().interval().orElse(null)))
            .toList();
    return new Measure(chart.title(), chart.unit(), rows, pairs);
  }
}
