// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chart;

import java.util.List;
import sandstore.lab.statistics.Samples;
import sandstore.wire.text.English;

/** Each sample of some variants on one axis, with their medians and the intervals of these. */
public record DotPlot(String title, ChartUnit unit, List<Row> rows, ChartAxis axis) {

  /**
   * One variant.
   *
   * @param failed its trials that have no sample
   */
  public record Row(String name, Samples samples, int failed) {}

  /** Makes an axis that covers all samples. */
  public static DotPlot of(String title, ChartUnit unit, List<Row> rows) {
    var values = rows.stream().flatMap(row -> row.samples().values().stream());
    return new DotPlot(
        title, unit, rows, ChartAxis.covering(values.mapToDouble(Double::doubleValue), unit));
  }

  /** The median with its unit; a dash without samples. */
  public String median(Row row) {
    return row.samples().isEmpty() ? "–" : unit.precise(row.samples().median());
  }

  /** Such as {@code 150 .. 180 ms}; empty if there are too few samples. */
  public String interval(Row row) {
    return row.samples().interval().map(this::describe).orElse("");
  }

  /** An interval in the unit of this chart. */
  public String describe(Samples.Interval interval) {
    String low = unit.precise(interval.low());
    String high = unit.precise(interval.high());
    String suffix = high.substring(Math.max(0, high.indexOf(' ')));
    boolean shared = suffix.startsWith(" ") && low.endsWith(suffix);
    return (shared ? low.substring(0, low.indexOf(' ')) : low) + " .. " + high;
  }

  /** Such as {@code 2 failed}; empty if no trial has failed. */
  public static String failures(Row row) {
    return row.failed() == 0 ? "" : row.failed() + " failed";
  }

  /** The row in words, for a reader who does not see the chart. */
  public String sentence(Row row) {
    return "%s, %s: median %s of %s%s%s"
        .formatted(
            title,
            row.name(),
            median(row),
            English.count(row.samples().values().size(), "trial"),
            interval(row).isEmpty() ? "" : ", 95 % interval " + interval(row),
            row.failed() == 0 ? "" : ", " + failures(row));
  }
}
