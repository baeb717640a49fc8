package sandstore.client;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * A token bucket that limits the retries of all operations of a client. A failing cluster must not
 * get more requests than a healthy one. Backoff alone does not ensure that, because a thousand
 * operations can back off at the same time. Each retry takes a token. Time and successes add
 * tokens. A retry that finds none waits in turn.
 *
 * <p>It follows gRPC's retry throttling (gRFC A6) and "Addressing Cascading Failures" (Beyer et
 * al., Site Reliability Engineering, chapter 22). Those fail a retry without a token; here only the
 * deadline ends it. The caller passes the time in. Thread-safe.
 */
final class RetryBudget {
  static final int CAPACITY = 200;
  static final int PER_SECOND = 200;
  static final double PER_SUCCESS = 0.1;

  /**
   * One second of tokens. An aborted operation returns none, and must not delay others for long.
   */
  static final int MAX_DEBT = PER_SECOND;

  private double tokens = CAPACITY;
  private long filledNanos;

  RetryBudget(long nowNanos) {
    filledNanos = nowNanos;
  }

  /** Takes a token, on credit if necessary. Returns how long to wait for it. */
  synchronized Duration take(long nowNanos) {
    double seconds = Math.max(0, nowNanos - filledNanos) / (double) TimeUnit.SECONDS.toNanos(1);
    filledNanos = nowNanos;
    tokens = Math.min(CAPACITY, tokens + seconds * PER_SECOND) - 1;
    tokens = Math.max(tokens, -MAX_DEBT);
    return tokens >= 0 ? Duration.ZERO : Duration.ofNanos((long) (-tokens / PER_SECOND * 1e9));
  }

  synchronized void succeeded() {
    tokens = Math.min(CAPACITY, tokens + PER_SUCCESS);
  }
}
