package sandstore.lab.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The measurements of a {@link BenchmarkLoad}, and their conditions.
 *
 * @param guarantee the guarantee behind each answer
 * @param seconds from the start of the first operation to the end of the last
 * @param failures the number of failed operations, by code
 * @param cpuSeconds processor time, by process; NaN if the system does not report it
 * @param residentMiB the largest memory sample, by process
 * @param threadSwitches voluntary ones, of all processes; NaN if unknown
 */
public record BenchmarkResult(
    BenchmarkLoad load,
    String guarantee,
    double seconds,
    Map<OperationKind, LatencyHistogram> latencies,
    Map<String, Long> failures,
    Map<String, Double> cpuSeconds,
    Map<String, Double> residentMiB,
    double threadSwitches) {
  /** The first line of a file of {@link #csv} lines. */
  public static final String CSV_HEADER =
      "work,operation,threads,size_bytes,seconds,operations,failed,operations_per_s,bytes_per_s,"
          + "p50_ms,p90_ms,p99_ms,p999_ms,max_ms,cpu_s,cpu_s_per_gb,cpu_s_per_1000,promise";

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

  private long failed() {
    return failures.values().stream().mapToLong(Long::longValue).sum();
  }

  /** One line for each kind of operation; processor time is that of all of them together. */
  public List<String> csv() {
    return latencies.entrySet().stream().map(e -> csvLine(e.getKey(), e.getValue())).toList();
  }

  private String csvLine(OperationKind kind, LatencyHistogram latency) {
    return String.join(
        ",",
        "%s,%s,%s,%s".formatted(load.work().word(), kind.word(), load.threads(), load.size()),
        String.format(Locale.ROOT, "%.3f,%d,%d", seconds, latency.count(), failed()),
        rates("%.1f,%.0f", latency, 1),
        latency.columns("%.3f,%.3f,%.3f,%.3f,%.3f"),
        hasCpu() ? String.format(Locale.ROOT, "%.2f", cpu()) : "",
        cpuPer(bytes() / 1e9),
        cpuPer(operations() / 1e3),
        "\"" + guarantee + "\"");
  }

  /** Formats the operations per second, and the units of {@code unitBytes} per second. */
  private String rates(String format, LatencyHistogram latency, double unitBytes) {
    return String.format(
        Locale.ROOT, format, latency.count() / seconds, latency.bytes() / seconds / unitBytes);
  }

  /** Processor seconds divided by the amount; empty if the amount is 0, or the time is unknown. */
  private String cpuPer(double amount) {
    return amount == 0 || !hasCpu() ? "" : String.format(Locale.ROOT, "%.3f", cpu() / amount);
  }

  /** The result for {@code --json}. */
  public Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("work", load.work().word());
    fields.put("threads", load.threads());
    fields.put("size", load.size());
    fields.put("warmUpSeconds", load.warmUp().toMillis() / 1e3);
    fields.put("seconds", seconds);
    fields.put("promise", guarantee);
    List<Map<String, Object>> kinds = new ArrayList<>();
    latencies.forEach((kind, latency) -> kinds.add(fields(kind, latency)));
    fields.put("operations", kinds);
    fields.put("failures", failures);
    fields.put("cpuSeconds", known(cpuSeconds));
    if (hasCpu() && bytes() > 0) {
      fields.put("cpuSecondsPerGB", cpu() / (bytes() / 1e9));
    }
    if (hasCpu() && operations() > 0) {
      fields.put("cpuSecondsPer1000", cpu() / (operations() / 1e3));
    }
    if (threadSwitches > 0) {
      fields.put("threadSwitches", threadSwitches);
    }
    fields.put("residentMiB", known(residentMiB));
    return fields;
  }

  private Map<String, Object> fields(OperationKind kind, LatencyHistogram latency) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("operation", kind.word());
    fields.put("count", latency.count());
    fields.put("bytes", latency.bytes());
    fields.put("perSecond", latency.count() / seconds);
    fields.put("bytesPerSecond", latency.bytes() / seconds);
    fields.put("p50Millis", latency.millis(50));
    fields.put("p90Millis", latency.millis(90));
    fields.put("p99Millis", latency.millis(99));
    fields.put("p999Millis", latency.millis(99.9));
    fields.put("maxMillis", latency.millis(100));
    return fields;
  }

  /** The result as text: one line for each kind of operation, then the costs. */
  public List<String> describe() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "            count     ops/s      MiB/s      p50 ms       p90       p99     p99.9       max");
    latencies.forEach(
        (kind, latency) ->
            lines.add(
                "%-7s %9s ".formatted(kind.word(), latency.count())
                    + rates("%9.1f %10.1f   ", latency, 1 << 20)
                    + latency.columns("%9.2f %9.2f %9.2f %9.2f %9.2f")));
    lines.add("promised: " + guarantee);
    lines.add(costs());
    if (threadSwitches > 0 && operations() > 0) {
      lines.add(
          String.format(
              Locale.ROOT, "thread switches: %.1f per operation", threadSwitches / operations()));
    }
    lines.add("memory at most: " + join(residentMiB, "%.0f MiB"));
    if (!failures.isEmpty()) {
      lines.add("failed: " + failures);
    }
    return lines;
  }

  private String costs() {
    return "processor: "
        + join(cpuSeconds, "%.2f s")
        + (operations() == 0 || !hasCpu()
            ? ""
            : "; " + cpuPer(operations() / 1e3) + " s per 1000 operations")
        + (bytes() == 0 || !hasCpu() ? "" : ", " + cpuPer(bytes() / 1e9) + " s per GB");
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
