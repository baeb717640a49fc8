package sandstore.lab.bench;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.ResultFigure;
import sandstore.lab.chart.ChartUnit;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.TextTable;

/**
 * The measurements of a {@link BenchmarkLoad}, and their conditions.
 *
 * @param guarantee the guarantee behind each answer
 * @param seconds from the start of the first operation to the end of the last
 * @param failures the number of failed operations, by code
 * @param cpuSeconds processor time, by process; NaN if the system does not report it
 * @param residentMiB the largest memory sample, by process
 * @param threadSwitches voluntary ones, of all processes; NaN if unknown
 * @param hedgedPercent the reads of a chunk that also went to a second replica
 */
public record BenchmarkResult(
    BenchmarkLoad load,
    String guarantee,
    double seconds,
    Map<OperationKind, LatencyHistogram> latencies,
    Map<String, Long> failures,
    Map<String, Double> cpuSeconds,
    Map<String, Double> residentMiB,
    double threadSwitches,
    double hedgedPercent) {

  /** With smaller files, the bytes per second say nothing, so the table leaves them out. */
  private static final long LARGE_FILE_BYTES = 16 << 10;

  /** What an experiment can measure. Each figure covers all kinds of operations. */
  public static final List<ResultFigure> FIGURES =
      List.of(
          figure("p50", ChartUnit.MILLIS, Rate::p50Millis),
          figure("p90", ChartUnit.MILLIS, Rate::p90Millis),
          figure("p99", ChartUnit.MILLIS, Rate::p99Millis),
          figure("p999", ChartUnit.MILLIS, Rate::p999Millis),
          figure("max", ChartUnit.MILLIS, Rate::maxMillis),
          ResultFigure.of(
              "perSecond", ChartUnit.NUMBER, Fields.class, all -> all.total().perSecond()),
          ResultFigure.of(
              "bytesPerSecond", ChartUnit.BYTES, Fields.class, all -> all.total().bytesPerSecond()),
          ResultFigure.of(
              "failed",
              ChartUnit.COUNT,
              Fields.class,
              all -> all.failures().values().stream().mapToDouble(n -> n).sum()),
          ResultFigure.of("hedged", ChartUnit.PERCENT, Fields.class, Fields::hedgedPercent));

  /** A latency has no value if no operation has succeeded. */
  private static ResultFigure figure(String name, ChartUnit unit, ToDoubleFunction<Rate> value) {
    return ResultFigure.of(
        name,
        unit,
        Fields.class,
        all -> all.total().count() == 0 ? Double.NaN : value.applyAsDouble(all.total()));
  }

  /**
   * The result of a measurement. The figures for the processor are absent if the system does not
   * report them.
   *
   * @param work the kind of load
   * @param size of each file
   * @param promise what an acknowledgement guarantees
   * @param total all kinds of operations together
   * @param hedgedPercent the reads of a chunk that also went to a second replica
   * @param failures failed operations, by error code
   * @param cpuSeconds by process
   * @param cpuSecondsPerGB for 10⁹ bytes
   * @param cpuSecondsPer1000 for 1,000 operations
   * @param threadSwitches voluntary context switches
   * @param residentMiB by process
   */
  @ResultKind("bench")
  public record Fields(
      String work,
      int threads,
      long size,
      double warmUpSeconds,
      double seconds,
      String promise,
      List<Rate> operations,
      Rate total,
      double hedgedPercent,
      Map<String, Long> failures,
      Map<String, Double> cpuSeconds,
      @Nullable Double cpuSecondsPerGB,
      @Nullable Double cpuSecondsPer1000,
      @Nullable Double threadSwitches,
      Map<String, Double> residentMiB) {}

  /** The rate of one kind of operation, and percentiles of its latency. */
  public record Rate(
      String operation,
      long count,
      long bytes,
      double perSecond,
      double bytesPerSecond,
      double p50Millis,
      double p90Millis,
      double p99Millis,
      double p999Millis,
      double maxMillis) {}

  private double cpu() {
    return cpuSeconds.values().stream().mapToDouble(Double::doubleValue).sum();
  }

  private boolean hasCpu() {
    return !Double.isNaN(cpu());
  }

  private long operations() {
    return latencies.values().stream().mapToLong(LatencyHistogram::count).sum();
  }

  private long bytes() {
    return latencies.values().stream().mapToLong(LatencyHistogram::bytes).sum();
  }

  /** One line for each kind of operation; processor time is that of all of them together. */
  List<String> csv() {
    return latencies.entrySet().stream().map(e -> csvLine(e.getKey(), e.getValue())).toList();
  }

  private String csvLine(OperationKind kind, LatencyHistogram latency) {
    return String.join(
        ",",
        "%s,%s,%s,%s".formatted(load.work().word(), kind.word(), load.threads(), load.size()),
        String.format(Locale.ROOT, "%.3f,%d,%d", seconds, latency.count(), latency.failed()),
        String.format(
            Locale.ROOT, "%.1f,%.0f", latency.count() / seconds, latency.bytes() / seconds),
        latency.columns("%.3f,%.3f,%.3f,%.3f,%.3f"),
        hasCpu() ? String.format(Locale.ROOT, "%.2f", cpu()) : "",
        cpuPer(bytes() / 1e9),
        cpuPer(operations() / 1e3),
        "\"" + guarantee + "\"");
  }

  /** Processor seconds divided by the amount; empty if the amount is 0, or the time is unknown. */
  private String cpuPer(double amount) {
    return amount == 0 || !hasCpu() ? "" : String.format(Locale.ROOT, "%.3f", cpu() / amount);
  }

  /** The result for {@code --json}. */
  public Fields fields() {
    List<Rate> rates = new ArrayList<>();
    latencies.forEach((kind, latency) -> rates.add(rate(kind.word(), latency)));
    return new Fields(
        load.work().word(),
        load.threads(),
        load.size(),
        load.warmUp().toMillis() / 1e3,
        seconds,
        guarantee,
        rates,
        rate("all", LatencyHistogram.sum(latencies.values())),
        hedgedPercent,
        failures,
        known(cpuSeconds),
        hasCpu() && bytes() > 0 ? cpu() / (bytes() / 1e9) : null,
        hasCpu() && operations() > 0 ? cpu() / (operations() / 1e3) : null,
        threadSwitches > 0 ? threadSwitches : null,
        known(residentMiB));
  }

  private Rate rate(String name, LatencyHistogram latency) {
    return new Rate(
        name,
        latency.count(),
        latency.bytes(),
        latency.count() / seconds,
        latency.bytes() / seconds,
        latency.millis(50),
        latency.millis(90),
        latency.millis(99),
        latency.millis(99.9),
        latency.millis(100));
  }

  /** The result as text: one row for each kind of operation, the guarantee, and the cost. */
  public List<String> describe() {
    List<String> lines = new ArrayList<>(table());
    if (!failures.isEmpty()) {
      List<String> counts = new ArrayList<>();
      new TreeMap<>(failures).forEach((code, count) -> counts.add(count + " " + code));
      lines.add("failed: " + String.join(", ", counts));
    }
    lines.add("promised: " + guarantee);
    if (hasCpu() && operations() > 0) {
      lines.add(
          "processor: "
              + digits(1000 * cpu() / operations())
              + " ms per operation"
              + (bytes() / operations() >= 1 << 20
                  ? ", " + digits(cpu() / (bytes() / 1e9)) + " s per GB"
                  : ""));
    }
    return lines;
  }

  /** What each process has used, as text. */
  public List<String> describeProcesses() {
    List<String> lines = new ArrayList<>();
    lines.add("processor time: " + join(cpuSeconds, "%.2f s"));
    lines.add("memory at most: " + join(residentMiB, "%.0f MiB"));
    if (threadSwitches > 0 && operations() > 0) {
      lines.add("thread switches: " + digits(threadSwitches / operations()) + " per operation");
    }
    return lines;
  }

  private List<String> table() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        Lists.newArrayList("", "count", "ops/s", "MiB/s", "p50 ms", "p90", "p99", "p99.9", "max"));
    latencies.forEach((kind, latency) -> {
      List<String> row = Lists.newArrayList(kind.word(), String.valueOf(latency.count()));
      row.add(digits(latency.count() / seconds));
      row.add(digits(latency.bytes() / seconds / (1 << 20)));
      DoubleStream.of(50, 90, 99, 99.9, 100).forEach(p -> row.add(digits(latency.millis(p))));
      rows.add(row);
    });
    if (bytes() == 0 || load.size() < LARGE_FILE_BYTES) {
      int throughput = rows.get(0).indexOf("MiB/s");
      rows.forEach(row -> row.remove(throughput));
    }
    return TextTable.ofNumbers(rows);
  }

  /** Three digits, as many as the histogram has; more for a number from 1000 on. */
  private static String digits(double value) {
    return String.format(
        Locale.ROOT,
        value == 0 || value >= 99.95 ? "%.0f" : value >= 9.995 ? "%.1f" : "%.2f",
        value);
  }

  private static String join(Map<String, Double> by, String format) {
    List<String> parts = new ArrayList<>();
    Map<String, Double> known = known(by);
    known.forEach(
        (name, value) -> parts.add(name + " " + String.format(Locale.ROOT, format, value)));
    if (parts.size() < by.size()) {
      List<String> unknown = by.keySet().stream().filter(name -> !known.containsKey(name)).toList();
      parts.add("the system reports none for " + String.join(", ", unknown));
    }
    return String.join(", ", parts);
  }

  private static Map<String, Double> known(Map<String, Double> by) {
    Map<String, Double> known = new LinkedHashMap<>(by);
    known.values().removeIf(value -> value.isNaN());
    return known;
  }
}
