package sandstore.wire.transport;

import java.time.Duration;

/**
 * A rate limit. The bucket fills at the rate, and holds at most the tokens of one second. A request
 * for more than that can pass when the bucket is full; the bucket then owes tokens. The caller
 * passes the time. Not thread-safe.
 */
public final class TokenBucket {
  private static final double NANOS_PER_SECOND = 1e9;

  private double tokens;
  private long filledNanos;
  private boolean begun;

  /**
   * @param tokens in the bucket at the beginning
   */
  public TokenBucket(double tokens) {
    this.tokens = tokens;
  }

  /** Takes tokens, for example one for each byte. Returns false if there are too few. */
  public boolean take(long count, long perSecond, long nowNanos) {
    refill(perSecond, nowNanos);
    if (tokens < Math.min(count, perSecond)) {
      return false;
    }
    tokens -= count;
    return true;
  }

  /**
   * Takes one token, on credit if the bucket is empty. It owes at most the tokens of one second.
   *
   * @return the time until the debt is paid
   */
  public Duration reserve(long perSecond, long nowNanos) {
    refill(perSecond, nowNanos);
    tokens = Math.max(tokens - 1, (double) -perSecond);
    return Duration.ofNanos((long) (Math.max(0, -tokens) / perSecond * NANOS_PER_SECOND));
  }

  /** Adds tokens. The next request discards those that exceed the capacity. */
  public void add(double count) {
    tokens += count;
  }

  private void refill(long perSecond, long nowNanos) {
    double seconds = begun ? Math.max(0, nowNanos - filledNanos) / NANOS_PER_SECOND : 0;
    begun = true;
    filledNanos = nowNanos;
    tokens = Math.min((double) perSecond, tokens + perSecond * seconds);
  }
}
