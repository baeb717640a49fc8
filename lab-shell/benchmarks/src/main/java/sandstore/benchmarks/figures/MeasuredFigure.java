package sandstore.benchmarks.figures;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import sandstore.lab.reply.TextTable;
import sandstore.lab.statistics.Samples;

/**
 * One measured quantity.
 *
 * @param samples NaN stands for a value that the system does not report, and is left out
 * @param unit of all numbers, e.g. {@code s}
 * @param goal what it should not exceed (or, for a rate, not fall below); NaN = none
 */
public record MeasuredFigure(String name, List<Double> samples, String unit, double goal) {
  public MeasuredFigure {
    samples = samples.stream().filter(sample -> !sample.isNaN()).toList();
  }

  /** A figure without a goal. */
  public MeasuredFigure(String name, List<Double> samples, String unit) {
    this(name, samples, unit, Double.NaN);
  }

  /**
   * A figure for {@code --json}.
   *
   * @param spread if there are samples
   */
  public record Fields(
      String name,
      String unit,
      int samples,
      @JsonUnwrapped @Nullable Spread spread,
      @Nullable Double goal) {}

  record Spread(double min, double median, double p99, double max) {}

  /** NaN if there are no samples. */
  public double median() {
    return new Samples(samples).median();
  }

  double max() {
    return quantile(1);
  }

  double min() {
    return quantile(0);
  }

  double quantile(double part) {
    return new Samples(samples).quantile(part);
  }

  public Fields fields() {
    Spread spread = samples.isEmpty() ? null : new Spread(min(), median(), quantile(0.99), max());
    return new Fields(name, unit, samples.size(), spread, Double.isNaN(goal) ? null : goal);
  }

  /** {@code up raft, 3 nodes median 1.21 s (1.10 .. 1.40, 5 samples, goal 1.50 s)}. */
  public String describe() {
    if (samples.isEmpty()) {
      return TextTable.row("%-44s not measured: this system does not report it", name);
    }
    String wanted = Double.isNaN(goal) ? "" : ", goal " + number(goal) + " " + unit;
    String spread =
        "%s .. %s, p99 %s".formatted(number(min()), number(max()), number(quantile(0.99)));
    return TextTable.row(
        "%-44s median %8s %-6s (%s, %s samples%s)",
        name, number(median()), unit, spread, samples.size(), wanted);
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, value >= 100 ? "%.0f" : "%.2f", value);
  }

  static MeasuredFigure of(String name, String unit, double goal, double... samples) {
    return new MeasuredFigure(name, Arrays.stream(samples).boxed().toList(), unit, goal);
  }
}
