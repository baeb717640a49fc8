package sandstore.benchmarks.compare;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One task of a comparison.
 *
 * @param ours the rate in each round
 * @param ratio the median of Sandstore divided by HDFS
 * @param wanted the goal for {@code ratio}
 */
public record TaskFields(
    String task,
    int clients,
    String unit,
    List<Double> ours,
    List<Double> hdfs,
    double ratio,
    double wanted,
    @Nullable List<Double> oursCpuSeconds,
    @Nullable List<Double> hdfsCpuSeconds,
    @Nullable Double cpuRatio) {}
