package sandstore.node.fault;

import java.util.function.LongSupplier;

/**
 * The node's wall clock. The fault configuration can make it wrong. Every part of the node that
 * needs the time of day uses this clock. Durations are measured with {@link System#nanoTime}, which
 * is always right. Thread-safe.
 */
public final class NodeClock implements LongSupplier {
  private volatile long skewMillis;

  /** Milliseconds since 1970, plus the skew. */
  @Override
  public long getAsLong() {
    return System.currentTimeMillis() + skewMillis;
  }

  void setSkew(long millis) {
    skewMillis = millis;
  }
}
