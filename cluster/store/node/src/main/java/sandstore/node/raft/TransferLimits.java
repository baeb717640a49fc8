package sandstore.node.raft;

import com.google.common.collect.Comparators;
import java.time.Duration;

/**
 * Adapts the size and the timeout of the pieces of entries and snapshots to one link. Not
 * thread-safe.
 *
 * <p>A heartbeat waits behind the piece that is on the link. So pieces start small, and grow only
 * while their bytes add less than {@link #TARGET_DELAY} to the round trip. Distance alone does not
 * keep them small, and they grow again after a lost message.
 */
final class TransferLimits {
  static final int MIN_BYTES = 16 << 10;

  /** Well below the shortest election timeout. */
  static final Duration TARGET_DELAY = Duration.ofMillis(200);

  /** The leader gives up a snapshot transfer after twice this time without a request. */
  static final Duration MAX_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration MIN_TIMEOUT = Duration.ofSeconds(1);

  /** The size changes by at most this factor in one step. */
  private static final int STEP = 4;

  private final int maxBytes;
  private int bytes = MIN_BYTES;
  private Duration timeout = MIN_TIMEOUT;
  private Duration roundTrip = MAX_TIMEOUT; // of a piece of MIN_BYTES

  TransferLimits(int maxBytes) {
    this.maxBytes = maxBytes;
  }

  int bytes() {
    return bytes;
  }

  Duration timeout() {
    return timeout;
  }

  /** No answer in time: the piece was too large, the link is slow, or a message was lost. */
  void timedOut(int sentBytes) {
    resize(Math.min(bytes, sentBytes) / STEP);
    if (sentBytes <= MIN_BYTES) {
      timeout = Comparators.min(timeout.multipliedBy(2), MAX_TIMEOUT);
    }
  }

  /** So many bytes have arrived in this time, which includes the way of the reply. */
  void arrived(int sentBytes, Duration took) {
    timeout = Comparators.max(MIN_TIMEOUT, Comparators.min(took.multipliedBy(4), MAX_TIMEOUT));
    if (sentBytes <= MIN_BYTES) {
      roundTrip = took;
      resize(Math.max(bytes, 2 * MIN_BYTES));
      return;
    }
    roundTrip = Comparators.min(roundTrip, took);
    long delayNanos = Math.max(1, took.minus(roundTrip).toNanos());
    long fitting = MIN_BYTES + (sentBytes - MIN_BYTES) * TARGET_DELAY.toNanos() / delayNanos;
    long largest = Math.max(bytes, (long) STEP * sentBytes);
    resize(Math.max(bytes / STEP, Math.min(fitting, largest)));
  }

  private void resize(long wanted) {
    bytes = (int) Math.max(MIN_BYTES, Math.min(wanted, maxBytes));
  }
}
