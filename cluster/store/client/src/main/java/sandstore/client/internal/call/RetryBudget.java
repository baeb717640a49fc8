package sandstore.client.internal.call;

import java.time.Duration;
import sandstore.wire.part.PartAdvisor;
import sandstore.wire.settings.Backoff;
import sandstore.wire.transport.TokenBucket;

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
public final class RetryBudget {

  static final int PER_SECOND = 200;
  static final double PER_SUCCESS = 0.1;

  private final TokenBucket bucket = new TokenBucket(PER_SECOND);

  /** False: retries wait neither for a token nor for their backoff. */
  public volatile boolean enabled = true;

  /** The rule for the pause before a retry. */
  public volatile Backoff backoff = Backoff.JITTER;

  /** Can replace that rule. */
  public volatile PartAdvisor parts = PartAdvisor.NONE;

  /**
   * Takes a token, on credit if necessary. Returns how long to wait for it: at most a second,
   * because an aborted operation must not delay others for long.
   */
  synchronized Duration take(long nowNanos) {
    return bucket.reserve(PER_SECOND, nowNanos);
  }

  synchronized void succeeded() {
    bucket.add(PER_SUCCESS);
  }
}
