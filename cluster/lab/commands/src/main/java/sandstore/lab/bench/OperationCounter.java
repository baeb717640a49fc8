package sandstore.lab.bench;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import sandstore.wire.StoreException;

/** Records the latency and size of each finished operation. Thread-safe. */
final class OperationCounter {
  static final int DIGITS = 3;

  final WriteGuarantee guarantee = new WriteGuarantee();
  private final Map<OperationKind, Counts> counts = new EnumMap<>(OperationKind.class);
  private final Map<String, Long> failures = new TreeMap<>();

  private static final class Counts {
    final Recorder recorder = new Recorder(DIGITS);
    final Histogram total = new Histogram(DIGITS);
    final LongAdder bytes = new LongAdder();
    final LongAdder failed = new LongAdder();

    synchronized LatencyHistogram snapshot() {
      total.add(recorder.getIntervalHistogram());
      return new LatencyHistogram(total.copy(), bytes.sum(), failed.sum());
    }
  }

  OperationCounter(Iterable<OperationKind> kinds) {
    kinds.forEach(kind -> counts.put(kind, new Counts()));
  }

  void done(OperationKind kind, long nanos, long bytes) {
    counts(kind).recorder.recordValue(nanos);
    counts(kind).bytes.add(bytes);
  }

  private Counts counts(OperationKind kind) {
    return Objects.requireNonNull(counts.get(kind), "this kind is not part of the load");
  }

  synchronized void failed(OperationKind kind, StoreException failure) {
    counts(kind).failed.increment();
    failures.merge(failure.code().name(), 1L, Long::sum);
  }

  /** How many failed, by code. */
  synchronized Map<String, Long> failures() {
    return Map.copyOf(failures);
  }

  /** A copy of the latencies so far. */
  Map<OperationKind, LatencyHistogram> latencies() {
    Map<OperationKind, LatencyHistogram> latencies = new EnumMap<>(OperationKind.class);
    counts.forEach((kind, ofKind) -> latencies.put(kind, ofKind.snapshot()));
    return latencies;
  }
}
