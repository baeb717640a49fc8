package sandstore.lab;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Measures the time since the last command ended. */
final class IdleTimer {
  private final LongSupplier nanos;
  private int running;
  private long lastNanos;

  /**
   * @param nanos a monotonic clock
   */
  IdleTimer(LongSupplier nanos) {
    this.nanos = nanos;
    this.lastNanos = nanos.getAsLong();
  }

  synchronized void commandStarted() {
    running++;
  }

  synchronized void commandEnded() {
    running--;
    lastNanos = nanos.getAsLong();
  }

  /** Zero while anything runs. */
  synchronized Duration idleTime() {
    return running > 0 ? Duration.ZERO : Duration.ofNanos(nanos.getAsLong() - lastNanos);
  }
}
