// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chart;

import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;

/** The latencies of one or more measurements on one axis, in milliseconds. */
public record Distribution(String title, List<Sample> samples, ChartAxis x) {
  /**
   * One measurement.
   *
   * @param name its conditions
   * @param size how much it has measured, such as {@code 400 gets}
   * @param bins empty if only the percentiles are known
   */
  public record Sample(String name, String size, double p50, double p99, List<Bin> bins) {
    /** Such as {@code p50 5.6 ms}. */
    public String p50Label() {
      return "p50 " + ChartUnit.MILLIS.format(p50);
    }

    /** Such as {@code p99 519 ms}. */
    public String p99Label() {
      return "p99 " + ChartUnit.MILLIS.format(p99);
    }

    private DoubleStream extremes() {
      return DoubleStream.concat(
          DoubleStream.of(p50, p99),
          bins.stream().flatMapToDouble(bin -> DoubleStream.of(bin.from(), bin.to())));
    }
  }

  /** The number of values in a range. */
  public record Bin(double from, double to, long count) {}

  /** Makes an axis that covers all samples. */
  public static Distribution of(String title, List<Sample> samples) {
    DoubleStream values = samples.stream().flatMapToDouble(Sample::extremes);
    return new Distribution(title, samples, ChartAxis.covering(values, ChartUnit.MILLIS));
  }

  /**
   * The histogram of a sample in equally wide columns. The fullest has the height 1. A bin that
   * reaches into several columns is divided among them.
   */
  public double[] heights(Sample sample, int columns) {
    double[] counts = new double[columns];
    for (Bin bin : sample.bins()) {
      double left = x.position(bin.from()) * columns;
      double right = x.position(bin.to()) * columns;
      for (int i = Math.min((int) left, columns - 1); i < right; i++) {
        double share =
            right > left ? (Math.min(right, i + 1) - Math.max(left, i)) / (right - left) : 1;
        counts[i] += share * bin.count();
      }
    }
    double most = Arrays.stream(counts).max().orElse(0);
    return Arrays.stream(counts).map(count -> count == 0 ? 0 : count / most).toArray();
  }
}
