package sandstore.benchmarks.compare;

import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import sandstore.benchmarks.compare.ComparisonRound.Trial;
import sandstore.lab.reply.TextTable;

/** The result of one task. Passes with the same index ran one after the other. */
record TaskResult(ComparisonTask task, List<Trial> ours, List<Trial> theirs) {
  static final String HEADER =
      TextTable.row(
          "%-26s %10s %10s %13s (lowest .. highest pair) wanted | processor: ours, HDFS, ratio",
          "", "ours", "HDFS", "ratio");

  private static double median(List<Trial> of, ToDoubleFunction<Trial> what) {
    return middle(of.stream().mapToDouble(what).sorted().toArray());
  }

  private static double middle(double[] sorted) {
    int n = sorted.length;
    return n == 0 ? Double.NaN : (sorted[(n - 1) / 2] + sorted[n / 2]) / 2;
  }

  private double[] ratios(ToDoubleFunction<Trial> what) {
    return IntStream.range(0, ours.size())
        .mapToDouble(i -> what.applyAsDouble(ours.get(i)) / what.applyAsDouble(theirs.get(i)))
        .sorted()
        .toArray();
  }

  /** The median over the pairs. */
  double ratio() {
    return middle(ratios(Trial::rate));
  }

  double cpuRatio() {
    return middle(ratios(Trial::cpu));
  }

  String describe() {
    double[] ratios = ratios(Trial::rate);
    double scale = task.movesBytes() ? 1e6 : 1;
    return TextTable.row(
        "%-26s %10.1f %10.1f %-6s %6.2f (%.2f .. %.2f) %6s | %s",
        task.name(),
        median(ours, Trial::rate) / scale,
        median(theirs, Trial::rate) / scale,
        task.movesBytes() ? "MB/s" : "ops/s",
        ratio(),
        ratios.length == 0 ? Double.NaN : ratios[0],
        ratios.length == 0 ? Double.NaN : ratios[ratios.length - 1],
        Double.isNaN(task.wanted()) ? "" : String.format(Locale.ROOT, "%.2f", task.wanted()),
        describeCpu());
  }

  private String describeCpu() {
    if (Double.isNaN(cpuRatio())) {
      return "not reported by this system";
    }
    return String.format(
        Locale.ROOT,
        "%.2f, %.2f s per %s, %.2f",
        median(ours, Trial::cpu),
        median(theirs, Trial::cpu),
        task.movesBytes() ? "GB" : "1000",
        cpuRatio());
  }

  TaskFields fields() {
    boolean hasCpu = !Double.isNaN(cpuRatio());
    return new TaskFields(
        task.name(),
        task.clients(),
        task.movesBytes() ? "bytes/s" : "operations/s",
        ours.stream().map(Trial::rate).toList(),
        theirs.stream().map(Trial::rate).toList(),
        ratio(),
        task.wanted(),
        hasCpu ? ours.stream().map(Trial::cpu).toList() : null,
        hasCpu ? theirs.stream().map(Trial::cpu).toList() : null,
        hasCpu ? cpuRatio() : null);
  }
}
