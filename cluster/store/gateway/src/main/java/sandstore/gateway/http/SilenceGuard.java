package sandstore.gateway.http;

import java.io.Closeable;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import sandstore.wire.clock.RealTime;
import sandstore.wire.transport.DaemonThreads;
import sandstore.wire.transport.PeriodicTask;

/**
 * Limits each read and write of a socket, and not the whole transfer. The JDK's server has no such
 * limit. An interrupt closes the socket.
 */
@RealTime("the HTTP client is outside the cluster")
final class SilenceGuard implements AutoCloseable {
  private static final int CHECKS_PER_LIMIT = 15;

  /** A receiver may pause longer than a sender, for example while it writes to a slow disk. */
  private static final int WRITE_FACTOR = 4;

  private final Set<Wait> waits = ConcurrentHashMap.newKeySet();
  private final DaemonThreads threads = new DaemonThreads("http-silence");
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(threads);
  private final long limitNanos;

  SilenceGuard(Duration limit) {
    limitNanos = limit.toNanos();
    long period = limitNanos / CHECKS_PER_LIMIT;
    var unused =
        PeriodicTask.withFixedDelay(
            timer, () -> waits.forEach(Wait::check), period, period, TimeUnit.NANOSECONDS);
  }

  /**
   * @param answer runs on another thread at the timeout, shortly before the socket closes
   */
  Wait forRead(Runnable answer) {
    return new Wait(limitNanos, answer);
  }

  Wait forWrite() {
    return new Wait(WRITE_FACTOR * limitNanos, () -> {});
  }

  /** One blocking call of the current thread. */
  final class Wait implements Closeable {
    private final Thread thread = Thread.currentThread();
    private final long deadline;
    private final Runnable answer;
    private @Nullable Thread answering;

    private Wait(long nanos, Runnable answer) {
      this.deadline = System.nanoTime() + nanos;
      this.answer = answer;
      waits.add(this);
    }

    private synchronized void check() {
      long late = System.nanoTime() - deadline;
      if (late < 0 || !waits.contains(this)) {
        return;
      }
      if (answering == null) {
        answering = threads.newThread(answer);
        answering.start();
      } else if (!answering.isAlive() || late > limitNanos) {
        thread.interrupt();
      }
    }

    /** Returns whether the time was up. */
    synchronized boolean end() {
      boolean expired = waits.remove(this) && answering != null;
      if (expired) {
        var unused = Thread.interrupted();
      }
      return expired;
    }

    @Override
    public void close() throws SocketTimeoutException {
      if (end()) {
        throw new SocketTimeoutException("the peer is silent");
      }
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
