package sandstore.node.raft;

import com.google.common.collect.Comparators;
import java.time.Duration;

/**
 * Adapts the size and the timeout of the requests that fetch a snapshot. On a slow link, pieces get
 * smaller and timeouts longer. On a lossy link, pieces stay large: one timeout does not rule out a
 * size that has arrived before. Not thread-safe.
 */
final class TransferLimits {
  static final int MAX_BYTES = 512 << 10;
  static final int MIN_BYTES = 16 << 10;

  /** The leader gives up the transfer after twice this time without a request. */
  static final Duration MAX_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration MIN_TIMEOUT = Duration.ofSeconds(1);

  /** More timeouts in a row mean that the link has changed. */
  private static final int TOLERATED_TIMEOUTS = 3;

  private int bytes = MAX_BYTES;
  private Duration timeout = MIN_TIMEOUT;
  private int workingBytes; // bytes that have arrived at once; 0 for none
  private int timeouts; // in a row

  int bytes() {
    return bytes;
  }

  Duration timeout() {
    return timeout;
  }

  /** No answer in time: the piece was too large, the link is slow, or a message was lost. */
  void timedOut() {
    timeouts++;
    if (workingBytes > 0 && timeouts <= TOLERATED_TIMEOUTS) {
      bytes = workingBytes;
      return;
    }
    timeouts = 0;
    workingBytes = 0;
    bytes = Math.max(MIN_BYTES, bytes / 4);
    timeout = Comparators.min(timeout.multipliedBy(2), MAX_TIMEOUT);
  }

  void arrived(Duration took) {
    timeouts = 0;
    workingBytes = bytes;
    timeout = Comparators.max(MIN_TIMEOUT, Comparators.min(took.multipliedBy(4), MAX_TIMEOUT));
    if (took.multipliedBy(2).compareTo(MAX_TIMEOUT) < 0) {
      bytes = Math.min(MAX_BYTES, 2 * bytes);
    }
  }
}
