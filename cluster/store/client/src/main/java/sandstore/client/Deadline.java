package sandstore.client;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The deadline of an operation, on the monotonic clock. Time in which the lab holds a request or a
 * reply does not count. Thread-safe.
 */
final class Deadline {
  private final AtomicLong nanos;
  private final Duration timeout;

  private final boolean sliding;

  Deadline(Duration timeout) {
    this(timeout, false);
  }

  /**
   * @param sliding whether the timeout begins again after each step of a transfer
   */
  Deadline(Duration timeout, boolean sliding) {
    this.sliding = sliding;
    this.nanos = new AtomicLong(System.nanoTime() + timeout.toNanos());
    this.timeout = timeout;
  }

  /** Moves the deadline by the time for which a request was held. */
  void extend(Duration held) {
    nanos.addAndGet(held.toNanos());
  }

  /** Reports that a transfer has made a step. */
  void progressed() {
    if (sliding) {
      nanos.accumulateAndGet(System.nanoTime() + timeout.toNanos(), Math::max);
    }
  }

  boolean passed() {
    return nanos.get() - System.nanoTime() <= 0;
  }

  /** Never negative. */
  Duration remaining() {
    return Duration.ofNanos(Math.max(0, nanos.get() - System.nanoTime()));
  }

  /** What remains, but not more than {@code limit}. */
  Duration remaining(Duration limit) {
    Duration left = remaining();
    return left.compareTo(limit) < 0 ? left : limit;
  }

  /** Sleeps for this time, but not past the deadline. */
  void pause(Duration pause) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(remaining(pause).toNanos());
  }

  /** Returns the timeout for a message: {@code 10 s}, {@code 0.5 s}. */
  String timeoutText() {
    long millis = timeout.toMillis();
    return millis % 1000 == 0 ? millis / 1000 + " s" : millis / 1000.0 + " s";
  }
}
