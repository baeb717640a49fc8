package sandstore.node.fault;

import java.util.function.LongSupplier;
import sandstore.wire.clock.RealTime;

/**
 * The node's wall clock. The fault configuration can make it wrong. Every part of the node that
 * needs the time of day uses this clock. Durations are measured with the cluster's clock, which has
 * no skew. Thread-safe.
 */
@RealTime("log entries and events carry the time of day; a lease may only end early")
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
