// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chart;

import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/**
 * One or two values for each of the last seconds, with marks for what happened meanwhile.
 *
 * @param stacked whether the second curve stands on the first; otherwise it stands behind it
 * @param lastSecond the number of the newest second; the marks count from the same origin
 * @param marks oldest first
 */
public record TimeSeries(
    String title,
    ChartUnit unit,
    boolean stacked,
    long lastSecond,
    List<Curve> curves,
    List<Mark> marks,
    ChartAxis x,
    ChartAxis y) {

  /** What the values of a curve mean to the reader. */
  public enum Tone {
    PLAIN,
    DIM,
    GOOD,
    WARN,
    BAD
  }

  /**
   * The values of one figure.
   *
   * @param name empty if the title says it
   * @param values one for each second, oldest first; 0 if that second has none
   */
  public record Curve(String name, Tone tone, List<Double> values) {
    /** The value of the newest second. */
    public double last() {
      return values.get(values.size() - 1);
    }

    /** The highest value. */
    public double max() {
      return values.stream().reduce(0.0, Math::max);
    }
  }

  /** Something that can explain a change of the curves. */
  public record Mark(long second, Kind kind, String label) {
    /** A fault begins, a fault ends, or a node begins to lead. */
    public enum Kind {
      FAULT,
      HEALED,
      LEADER
    }
  }

  /** Makes the axes for curves of equal length, and drops the marks of other seconds. */
  public static TimeSeries of(
      String title, ChartUnit unit, long lastSecond, List<Curve> curves, List<Mark> marks) {
    int seconds = curves.get(0).values().size();
    var values = curves.stream().flatMap(curve -> curve.values().stream());
    return new TimeSeries(
        title,
        unit,
        false,
        lastSecond,
        curves,
        marks.stream()
            .filter(mark -> mark.second() <= lastSecond && mark.second() > lastSecond - seconds)
            .toList(),
        ChartAxis.ofSeconds(lastSecond, seconds),
        ChartAxis.covering(values.mapToDouble(Double::doubleValue), unit));
  }

  /** The same chart with the second curve on top of the first. */
  public TimeSeries stack() {
    var sums = IntStream.range(0, seconds()).mapToDouble(i -> sum(curves.size() - 1, i));
    return new TimeSeries(
        title, unit, true, lastSecond, curves, marks, x, ChartAxis.covering(sums, unit));
  }

  /** The number of values of each curve. */
  public int seconds() {
    return curves.get(0).values().size();
  }

  /** Where the bar of a curve ends for the value with this index; empty if there is no bar. */
  public OptionalDouble height(int curve, int index) {
    double value = curves.get(curve).values().get(index);
    return value == 0
        ? OptionalDouble.empty()
        : OptionalDouble.of(y.position(stacked ? sum(curve, index) : value));
  }

  private double sum(int lastCurve, int index) {
    return curves.stream().limit(lastCurve + 1L).mapToDouble(c -> c.values().get(index)).sum();
  }

  /** A value with its unit. A second without a call has no time, which is a dash. */
  public String format(double value) {
    return unit == ChartUnit.MILLIS && value == 0 ? "–" : unit.format(value);
  }

  /** The name of a curve and its newest value: {@code p99 12 ms}. */
  public String latest(Curve curve) {
    return (curve.name() + " " + format(curve.last())).strip();
  }

  /** The highest value of a curve, as {@code max 12 ms}; empty if it has no value. */
  public String peak(Curve curve) {
    return curve.max() == 0 ? "" : "max " + format(curve.max());
  }
}
