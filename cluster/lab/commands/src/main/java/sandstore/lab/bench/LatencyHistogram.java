package sandstore.lab.bench;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;
import sandstore.proto.LatencyMeasured;

/**
 * The latencies of one kind of operation.
 *
 * @param nanos the latencies in nanoseconds, to three digits; it must not change
 * @param bytes the bytes that these operations transferred
 * @param failed the operations of this kind that have no latency, because they failed
 */
record LatencyHistogram(Histogram nanos, long bytes, long failed) {
  /** Each bin ends at this multiple of its start, which gives about 24 bins from 1 to 10. */
  private static final double BIN_FACTOR = 1.1;

  static LatencyHistogram sum(Collection<LatencyHistogram> parts) {
    Histogram all = new Histogram(OperationCounter.DIGITS);
    parts.forEach(part -> all.add(part.nanos));
    return new LatencyHistogram(
        all,
        parts.stream().mapToLong(LatencyHistogram::bytes).sum(),
        parts.stream().mapToLong(LatencyHistogram::failed).sum());
  }

  long count() {
    return nanos.getTotalCount();
  }

  /** The latency in milliseconds at a percentile from 0 to 100. */
  double millis(double percentile) {
    return nanos.getValueAtPercentile(percentile) / 1e6;
  }

  /** The bins that are not empty, in rising order. */
  List<LatencyMeasured.Bin> bins() {
    Map<Long, LatencyMeasured.Bin.Builder> bins = new TreeMap<>();
    for (HistogramIterationValue value : nanos.recordedValues()) {
      double micros = Math.max(1, value.getValueIteratedTo() / 1e3);
      long index = (long) (Math.log(micros) / Math.log(BIN_FACTOR));
      var bin = bins.computeIfAbsent(index, LatencyHistogram::emptyBin);
      bin.setCount(bin.getCount() + value.getCountAtValueIteratedTo());
    }
    return bins.values().stream().map(LatencyMeasured.Bin.Builder::build).toList();
  }

  private static LatencyMeasured.Bin.Builder emptyBin(long index) {
    double from = Math.pow(BIN_FACTOR, (double) index);
    return LatencyMeasured.Bin.newBuilder()
        .setFromMicros((long) from)
        .setToMicros((long) Math.ceil(from * BIN_FACTOR));
  }

  /** Formats p50, p90, p99, p99.9 and the maximum, in milliseconds. */
  String columns(String format) {
    return String.format(
        Locale.ROOT, format, millis(50), millis(90), millis(99), millis(99.9), millis(100));
  }
}
