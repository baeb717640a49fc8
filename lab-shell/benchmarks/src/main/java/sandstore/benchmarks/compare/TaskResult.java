package sandstore.benchmarks.compare;

import com.google.common.collect.Streams;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import sandstore.benchmarks.compare.ComparisonRound.Trial;
import sandstore.lab.reply.TextTable;
import sandstore.lab.statistics.Samples;

/** The result of one task. Passes with the same index ran one after the other. */
record TaskResult(ComparisonTask task, List<Trial> ours, List<Trial> theirs) {
  static final String HEADER =
      TextTable.row(
          "%-26s %10s %10s %13s (lowest .. highest pair) wanted | processor: ours, HDFS, ratio",
          "", "ours", "HDFS", "ratio");

  private Samples ratios(ToDoubleFunction<Trial> what) {
    return new Samples(
        Streams.zip(
                ours.stream(),
                theirs.stream(),
                (our, their) -> what.applyAsDouble(our) / what.applyAsDouble(their))
            .toList());
  }

  /** The median over the pairs. */
  double ratio() {
    return ratios(Trial::rate).median();
  }

  double cpuRatio() {
    return ratios(Trial::cpu).median();
  }

  String describe() {
    Samples ratios = ratios(Trial::rate);
    double scale = task.movesBytes() ? 1e6 : 1;
    return TextTable.row(
        "%-26s %10.1f %10.1f %-6s %6.2f (%.2f .. %.2f) %6s | %s",
        task.name(),
        Samples.of(ours, Trial::rate).median() / scale,
        Samples.of(theirs, Trial::rate).median() / scale,
        task.movesBytes() ? "MB/s" : "ops/s",
        ratio(),
        ratios.quantile(0),
        ratios.quantile(1),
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
        Samples.of(ours, Trial::cpu).median(),
        Samples.of(theirs, Trial::cpu).median(),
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
