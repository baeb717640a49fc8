package sandstore.node.metrics;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * A histogram of call durations, with four buckets for each power of two, so the error of a
 * percentile is at most a fifth. It uses 2 KiB, and one atomic addition for each call. Thread-safe.
 */
final class CallLatencies {
  private static final int PARTS_BITS = 2;
  private static final int PARTS = 1 << PARTS_BITS;
  private final AtomicLongArray counts = new AtomicLongArray(64 * PARTS);

  void add(long nanos) {
    counts.incrementAndGet(bucket(Math.max(0, nanos)));
  }

  private static int bucket(long nanos) {
    if (nanos < PARTS) {
      return (int) nanos;
    }
    int doubling = 63 - Long.numberOfLeadingZeros(nanos);
    int part = (int) (nanos >>> (doubling - PARTS_BITS)) & (PARTS - 1);
    return (doubling - PARTS_BITS + 1) * PARTS + part;
  }

  /** The longest duration in a bucket. */
  private static long upTo(int bucket) {
    if (bucket < PARTS) {
      return bucket;
    }
    int shift = bucket / PARTS - 1;
    return ((long) (PARTS + bucket % PARTS + 1) << shift) - 1;
  }

  /**
   * @param part 0..1; 0.99 for the 99th percentile
   * @return nanoseconds; 0 if there was no call
   */
  long percentile(double part) {
    long total = 0;
    for (int i = 0; i < counts.length(); i++) {
      total += counts.get(i);
    }
    long rank = (long) Math.ceil(part * total);
    long seen = 0;
    for (int i = 0; i < counts.length(); i++) {
      seen += counts.get(i);
      if (seen >= rank && seen > 0) {
        return upTo(i);
      }
    }
    return 0;
  }
}
