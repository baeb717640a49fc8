// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.eventtext;

import com.google.common.base.Enums;
import java.util.stream.Collectors;
import sandstore.lab.chart.ChartUnit;
import sandstore.lab.chart.DotPlot;
import sandstore.lab.reply.Style;
import sandstore.lab.statistics.Samples;
import sandstore.proto.ExperimentMeasured;
import sandstore.wire.text.English;

/** Turns the event of an experiment into its chart, and into words. Pure. */
public final class ExperimentChart {

  private ExperimentChart() {}

  /** The chart of the trials so far. */
  public static DotPlot of(ExperimentMeasured event) {
    return DotPlot.of(
        Style.sanitize(event.getMeasure()),
        Enums.getIfPresent(ChartUnit.class, event.getUnit()).or(ChartUnit.NUMBER),
        event.getVariantsList().stream()
            .map(variant ->
                new DotPlot.Row(
                    Style.sanitize(variant.getName()),
                    new Samples(variant.getSamplesList()),
                    variant.getFailed()))
            .toList());
  }

  /** Such as {@code 5 of 12 trials}. */
  public static String progress(ExperimentMeasured event) {
    return (event.getDone() ? "" : event.getTrials() + " of ")
        + English.count(event.getPlanned(), "trial");
  }

  /** Has the medians only at the end. */
  static String sentence(ExperimentMeasured event) {
    if (!event.getDone()) {
      return "the experiment " + Style.sanitize(event.getName()) + " has run " + progress(event);
    }
    return medians(of(event));
  }

  /** The median of each variant, in one line. */
  public static String medians(DotPlot chart) {
    return "the medians of "
        + chart.title()
        + ": "
        + chart.rows().stream()
            .map(row -> row.name() + " " + chart.median(row))
            .collect(Collectors.joining(", "));
  }
}
