// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import sandstore.lab.chart.ChartUnit;
import sandstore.lab.chart.DotPlot;
import sandstore.lab.statistics.Difference;
import sandstore.lab.statistics.Samples;

/**
 * The trials of a run so far, and their statistics. Pure.
 *
 * @param units of each measure, in the order of the script
 * @param trials in the order in which they ran
 */
public record ExperimentResult(
    Experiment experiment,
    Map<String, ChartUnit> units,
    TrialJournal.Header header,
    List<TrialRecord> trials) {
  /**
   * Two variants that are neighbours in one variable. The difference is the second minus the first.
   */
  record Comparison(String measure, String first, String second, Difference difference) {}

  ExperimentResult with(TrialRecord trial) {
    return new ExperimentResult(
        experiment,
        units,
        header,
        ImmutableList.<TrialRecord>builder().addAll(trials).add(trial).build());
  }

  int planned() {
    return header.trials() * experiment.variants().size();
  }

  boolean isComplete() {
    return trials.size() >= planned();
  }

  /** The values of a measure, over all variants. */
  public Samples samples(String measure) {
    return samples(trials, measure);
  }

  /** The values of a measure for one variant, which is numbered from 0. */
  public Samples samples(String measure, int variant) {
    return samples(trialsOf(experiment.variants().get(variant).name()), measure);
  }

  private static Samples samples(List<TrialRecord> trials, String measure) {
    return Samples.of(trials, trial -> trial.values().getOrDefault(measure, Double.NaN));
  }

  private List<TrialRecord> trialsOf(String variant) {
    return trials.stream().filter(trial -> trial.variant().equals(variant)).toList();
  }

  /** One for each measure. */
  List<DotPlot> charts() {
    return units.keySet().stream().map(this::chart).toList();
  }

  /** That of the first measure, which is the main result. */
  DotPlot mainChart() {
    return chart(units.keySet().iterator().next());
  }

  DotPlot chart(String measure) {
    List<DotPlot.Row> rows = new ArrayList<>();
    for (Variant variant : experiment.variants()) {
      List<TrialRecord> own = trialsOf(variant.name());
      rows.add(
          new DotPlot.Row(
              variant.name(),
              samples(own, measure),
              (int) own.stream().filter(TrialRecord::hasFailed).count()));
    }
    return DotPlot.of(measure, Objects.requireNonNull(units.get(measure)), rows);
  }

  /** Compares each variant with the next value of each variable. */
  List<Comparison> comparisons(String measure) {
    List<Comparison> all = new ArrayList<>();
    for (Experiment.Variable variable : experiment.variables()) {
      for (Variant first : experiment.variants()) {
        int next = variable.values().indexOf(first.values().get(variable.name())) + 1;
        if (next < variable.values().size()) {
          Map<String, String> values = new LinkedHashMap<>(first.values());
          values.put(variable.name(), variable.values().get(next));
          all.add(compare(measure, first.name(), new Variant(values).name()));
        }
      }
    }
    return all;
  }

  /** Trials that share a new cluster are not independent, so each round gives only one pair. */
  private Comparison compare(String measure, String first, String second) {
    Map<Integer, List<TrialRecord>> ofFirst =
        trialsOf(first).stream().collect(Collectors.groupingBy(TrialRecord::round));
    Map<Integer, List<TrialRecord>> ofSecond =
        trialsOf(second).stream().collect(Collectors.groupingBy(TrialRecord::round));
    Samples pairs =
        Samples.of(
            ofFirst.entrySet(),
            round ->
                samples(ofSecond.getOrDefault(round.getKey(), List.of()), measure).median()
                    - samples(round.getValue(), measure).median());
    return new Comparison(measure, first, second, new Difference(pairs));
  }
}
