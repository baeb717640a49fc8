// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chart;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * A scale with round ticks.
 *
 * @param ticks at most {@link #MAX_TICKS}, in rising order and at equal distances
 */
public record ChartAxis(double from, double to, boolean logarithmic, List<Tick> ticks) {
  /** So many labels fit on the screen of a phone. */
  public static final int MAX_TICKS = 7;

  /** Times that differ by a larger factor get a logarithmic scale. */
  private static final double LINEAR_SPREAD = 20;

  private static final int MIN_SECONDS_A_TICK = 10;

  /**
   * A labelled place.
   *
   * @param position from 0 to 1
   */
  public record Tick(double position, String label) {}

  /** An axis that covers these values. It begins at 0, unless times have a long tail. */
  public static ChartAxis covering(DoubleStream values, ChartUnit unit) {
    double[] all = values.toArray();
    DoubleSummaryStatistics range =
        DoubleStream.of(all).filter(value -> value > 0).summaryStatistics();
    double lowest = DoubleStream.of(all).min().orElse(0);
    if (lowest < 0) {
      return aroundZero(lowest, Math.max(0, range.getMax()), unit);
    }
    if (unit == ChartUnit.MILLIS && range.getMax() > LINEAR_SPREAD * range.getMin()) {
      return powersOfTen(range.getMin(), range.getMax(), unit);
    }
    return fromZero(range.getCount() == 0 ? 1 : range.getMax(), unit);
  }

  /** The number of steps is even, so a low chart can label only the middle and the top. */
  private static ChartAxis fromZero(double max, ChartUnit unit) {
    double step = 0;
    int steps = 0;
    for (int count = MAX_TICKS - 1; count > 0; count -= 2) {
      double round = roundStep(max / count, unit);
      if (steps == 0 || round * count < step * steps) {
        step = round;
        steps = count;
      }
    }
    List<Tick> ticks = new ArrayList<>(List.of(new Tick(0, "0")));
    for (int i = 1; i <= steps; i++) {
      ticks.add(new Tick((double) i / steps, unit.format(i * step)));
    }
    return new ChartAxis(0, step * steps, false, List.copyOf(ticks));
  }

  private static ChartAxis aroundZero(double min, double max, ChartUnit unit) {
    double step = roundStep((max - min) / (MAX_TICKS - 3), unit);
    int first = (int) Math.floor(min / step);
    int steps = (int) Math.ceil(max / step) - first;
    List<Tick> ticks =
        IntStream.rangeClosed(0, steps)
            .mapToObj(i -> new Tick((double) i / steps, unit.format((first + i) * step)))
            .toList();
    return new ChartAxis(first * step, (first + steps) * step, false, ticks);
  }

  /** The next of 1, 2, 5, 10 and so on; for bytes, the next power of two. */
  private static double roundStep(double least, ChartUnit unit) {
    if ((unit == ChartUnit.COUNT || unit == ChartUnit.BYTES) && least <= 1) {
      return 1;
    }
    if (unit == ChartUnit.BYTES) {
      return 2.0 * Long.highestOneBit((long) Math.ceil(least) - 1);
    }
    double power = Math.pow(10, Math.floor(Math.log10(least)));
    return DoubleStream.of(power, 2 * power, 5 * power)
        .filter(step -> step >= least)
        .findFirst()
        .orElse(10 * power);
  }

  private static ChartAxis powersOfTen(double min, double max, ChartUnit unit) {
    int low = (int) Math.floor(Math.log10(min));
    int powers = (int) Math.ceil(Math.log10(max)) - low;
    int step = (powers - 1) / (MAX_TICKS - 1) + 1;
    int steps = (powers - 1) / step + 1;
    List<Tick> ticks =
        IntStream.rangeClosed(0, steps)
            .mapToObj(i -> new Tick((double) i / steps, unit.format(Math.pow(10, low + i * step))))
            .toList();
    return new ChartAxis(Math.pow(10, low), Math.pow(10, low + steps * step), true, ticks);
  }

  /** The axis of these whole seconds. Its labels count back from the last one, so they stay. */
  static ChartAxis ofSeconds(long last, int count) {
    int step =
        (int) roundStep(Math.max(MIN_SECONDS_A_TICK, count / (MAX_TICKS - 1.0)), ChartUnit.COUNT);
    List<Tick> ticks = new ArrayList<>();
    for (int ago = (count - 1) / step * step; ago >= 0; ago -= step) {
      ticks.add(new Tick((count - ago - 0.5) / count, ago == 0 ? "now" : "-" + ago + " s"));
    }
    return new ChartAxis(last - count + 0.5, last + 0.5, false, List.copyOf(ticks));
  }

  /** Where a value is, from 0 to 1. A value outside of the axis is at its end. */
  public double position(double value) {
    double inside = Math.max(from, Math.min(to, value));
    return logarithmic
        ? Math.log(inside / from) / Math.log(to / from)
        : (inside - from) / (to - from);
  }

  /** The first and the last tick, and as many between them as divide the axis evenly. */
  public List<Tick> ticks(int maxSteps) {
    int steps = ticks.size() - 1;
    int every =
        IntStream.range(1, steps)
            .filter(n -> steps % n == 0 && steps / n <= maxSteps)
            .findFirst()
            .orElse(Math.max(1, steps));
    return IntStream.rangeClosed(0, steps / every).mapToObj(i -> ticks.get(i * every)).toList();
  }
}
