package sandstore.wire.transport;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import sandstore.proto.Histogram;

/** Counts durations in fixed buckets from 0.1 ms to 10 s, for Prometheus. Thread-safe. */
public final class DurationHistogram {
  private static final double[] BOUNDS = {
    0.0001,
    0.0005,
    0.001,
    0.0025,
    0.005,
    0.01,
    0.025,
    0.1,
    0.25,
    1,
    2.5,
    10,
    Double.POSITIVE_INFINITY
  };

  private final AtomicLongArray counts = new AtomicLongArray(BOUNDS.length);
  private final LongAdder sumNanos = new LongAdder();

  public void add(long nanos) {
    int at = Arrays.binarySearch(BOUNDS, nanos / 1e9);
    counts.incrementAndGet(at < 0 ? -1 - at : at);
    sumNanos.add(nanos);
  }

  /** The counts as of now. */
  public Histogram.Builder snapshot(String name) {
    Histogram.Builder histogram = Histogram.newBuilder().setName(name).setSum(sumNanos.sum() / 1e9);
    for (int i = 0; i < BOUNDS.length; i++) {
      histogram.addBounds(BOUNDS[i]).addCounts(counts.get(i));
    }
    return histogram;
  }
}
