package sandstore.wire.transport;

import sandstore.proto.Histogram;

/**
 * Records durations in an HdrHistogram, to within 1 %. It reports percentiles, and the fixed
 * buckets from 0.1 ms to 10 s that Prometheus reads. Thread-safe.
 */
public final class DurationHistogram {
  private static final int SIGNIFICANT_DIGITS = 2;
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

  private final org.HdrHistogram.Histogram recorded =
      new org.HdrHistogram.Histogram(SIGNIFICANT_DIGITS);
  private long sumNanos;

  /** Records one duration. */
  public synchronized void add(long nanos) {
    recorded.recordValue(Math.max(0, nanos));
    sumNanos += nanos;
  }

  /** Returns the duration in seconds at a quantile from 0 to 1; 0 if nothing was recorded. */
  public synchronized double secondsAt(double quantile) {
    return recorded.getValueAtPercentile(100 * quantile) / 1e9;
  }

  /** The counts as of now. */
  public synchronized Histogram.Builder snapshot(String name) {
    Histogram.Builder histogram = Histogram.newBuilder().setName(name).setSum(sumNanos / 1e9);
    long shorter = 0;
    for (double bound : BOUNDS) {
      long upToBound = recorded.getCountBetweenValues(0, Math.round(bound * 1e9));
      histogram.addBounds(bound).addCounts(upToBound - shorter);
      shorter = upToBound;
    }
    return histogram;
  }
}
