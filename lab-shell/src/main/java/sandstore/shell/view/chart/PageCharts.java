// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.chart;

import com.google.common.base.Ascii;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import sandstore.lab.chart.ChartAxis;
import sandstore.lab.chart.Distribution;
import sandstore.lab.chart.DotPlot;
import sandstore.lab.chart.TimeSeries;
import sandstore.lab.chart.TimeSeries.Curve;
import sandstore.lab.eventtext.ExperimentChart;
import sandstore.proto.ExperimentMeasured;
import sandstore.shell.view.PageState;

/**
 * Writes charts for {@code charts.js}, which lists the fields. Each position is in thousandths of
 * its axis. The bars of a curve are a map by second, so a frame has only the new ones.
 */
public final class PageCharts {
  /** The seconds of a time series. */
  public static final int SECONDS = 60;

  private static final int HISTOGRAM_COLUMNS = 72;

  private PageCharts() {}

  /** A time series of {@link #SECONDS} seconds, which count from the start of the page's clock. */
  public static Map<String, Object> of(TimeSeries chart, PageState state) {
    long origin = Math.floorDiv(-state.millis(0), 1000);
    Map<String, Object> curves = new LinkedHashMap<>();
    for (int i = 0; i < chart.curves().size(); i++) {
      curves.put(String.valueOf(i), curve(chart, i, origin));
    }
    var marks =
        chart.marks().stream()
            .map(mark ->
                List.of(
                    mark.second() - origin,
                    String.valueOf(ChartMarks.sign(mark).glyph()),
                    Ascii.toLowerCase(ChartMarks.sign(mark).ink().name()),
                    mark.label()));
    return Map.of(
        "title", chart.title(),
        "last", chart.lastSecond() - origin,
        "span", SECONDS,
        "x", ticks(chart.x()),
        "y", ticks(chart.y()),
        "curves", curves,
        "marks", marks.toList());
  }

  /** A distribution. */
  public static Map<String, Object> of(Distribution chart) {
    var samples =
        chart.samples().stream()
            .map(sample ->
                Map.of(
                    "name", sample.name(),
                    "size", sample.size(),
                    "p50", List.of(place(chart.x().position(sample.p50())), sample.p50Label()),
                    "p99", List.of(place(chart.x().position(sample.p99())), sample.p99Label()),
                    "bars",
                        Arrays.stream(chart.heights(sample, HISTOGRAM_COLUMNS))
                            .mapToObj(height -> (int) Math.ceil(1000 * height))
                            .toList()));
    return Map.of(
        "title", chart.title(),
        "logarithmic", chart.x().logarithmic(),
        "x", ticks(chart.x()),
        "samples", samples.toList());
  }

  /** The dot plot of an experiment. */
  public static Map<String, Object> of(ExperimentMeasured event) {
    DotPlot chart = ExperimentChart.of(event);
    return Map.of(
        "title",
        chart.title(),
        "progress",
        ExperimentChart.progress(event),
        "logarithmic",
        chart.axis().logarithmic(),
        "x",
        ticks(chart.axis()),
        "rows",
        chart.rows().stream().map(row -> row(chart, row)).toList());
  }

  private static Map<String, Object> row(DotPlot chart, DotPlot.Row row) {
    Function<Double, Integer> place = value -> place(chart.axis().position(value));
    return Map.of(
        "name",
        row.name(),
        "says",
        chart.sentence(row),
        "failed",
        DotPlot.failures(row),
        "dots",
        row.samples().values().stream().map(place).toList(),
        "median",
        row.samples().isEmpty()
            ? List.of()
            : List.of(place.apply(row.samples().median()), chart.median(row)),
        "interval",
        row.samples().interval().stream()
            .flatMap(range -> Stream.of(range.low(), range.high()))
            .map(place)
            .toList());
  }

  private static Map<String, Object> curve(TimeSeries chart, int number, long origin) {
    Curve curve = chart.curves().get(number);
    Map<String, Object> bars = new LinkedHashMap<>();
    long first = chart.lastSecond() - origin - chart.seconds() + 1;
    for (int i = 0; i < chart.seconds(); i++) {
      String second = String.valueOf(first + i);
      chart.height(number, i).ifPresent(height -> bars.put(second, place(height)));
    }
    return Map.of(
        "tone", Ascii.toLowerCase(curve.tone().name()),
        "latest", chart.latest(curve),
        "peak", chart.peak(curve),
        "bars", bars);
  }

  private static List<?> ticks(ChartAxis axis) {
    return axis.ticks().stream()
        .map(tick -> List.of(place(tick.position()), tick.label()))
        .toList();
  }

  private static int place(double position) {
    return (int) Math.round(1000 * position);
  }
}
