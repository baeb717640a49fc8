package sandstore.shell.reply;

/**
 * The speed of a task, smoothed over about two seconds, so that it is readable and still shows when
 * a node dies. The caller passes the time. Not thread-safe.
 */
public final class TransferRate {
  /** The time of a smaller transfer is mostly latency, so its rate means nothing. */
  public static final long LEAST_BYTES = 1 << 20;

  private static final double MEMORY_SECONDS = 2;

  private final long startNanos;
  private long lastNanos;
  private long lastDone;
  private double perSecond;

  public TransferRate(long nowNanos, long done) {
    startNanos = nowNanos;
    lastNanos = nowNanos;
    lastDone = done;
  }

  /** {@code done} units are done at this time. */
  public void at(long nowNanos, long done) {
    double seconds = (nowNanos - lastNanos) / 1e9;
    if (seconds <= 0) {
      return;
    }
    double sample = Math.max(0, done - lastDone) / seconds;
    double elapsed = (nowNanos - startNanos) / 1e9;
    double weight =
        Math.max(Math.min(1, seconds / elapsed), 1 - Math.exp(-seconds / MEMORY_SECONDS));
    perSecond += weight * (sample - perSecond);
    lastNanos = nowNanos;
    lastDone = done;
  }

  /** Units per second in the last seconds; 0 before the second call of {@link #at}. */
  public double perSecond() {
    return perSecond;
  }

  public double elapsedSeconds() {
    return (lastNanos - startNanos) / 1e9;
  }
}
