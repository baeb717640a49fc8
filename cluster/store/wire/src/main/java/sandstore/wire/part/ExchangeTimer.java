// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.part;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import sandstore.wire.clock.RealTime;
import sandstore.wire.transport.DaemonThreads;

/**
 * Watches the exchanges with a program from a thread of its own, so that a quick exchange wakes no
 * thread. It counts slices of time, so a pause of this process does not count against the program.
 */
@RealTime("a program answers also while the clock is stopped")
final class ExchangeTimer implements AutoCloseable {
  private static final Duration SLICE = Duration.ofMillis(20);

  private static final class Exchange {
    /** Only the timer's thread changes it. */
    long slicesLeft;

    Exchange(Duration limit) {
      slicesLeft = limit.toMillis() / SLICE.toMillis();
    }
  }

  private final AtomicReference<@Nullable Exchange> present = new AtomicReference<>();
  private final Runnable meanwhile;
  private final Runnable onTimeout;
  private final Thread thread = new DaemonThreads("program timer").newThread(this::watch);
  private volatile boolean used;
  private volatile boolean idle;
  private volatile boolean closed;

  /**
   * Starts the thread, which runs both actions.
   *
   * @param meanwhile runs after each slice that ends during an exchange
   */
  ExchangeTimer(Runnable meanwhile, Runnable onTimeout) {
    this.meanwhile = meanwhile;
    this.onTimeout = onTimeout;
    thread.start();
  }

  void begin(Duration limit) {
    present.set(new Exchange(limit));
    used = true;
    if (idle) {
      LockSupport.unpark(thread);
    }
  }

  /** Returns whether the exchange has ended in time. */
  boolean end() {
    return present.getAndSet(null) != null;
  }

  private void watch() {
    while (!closed) {
      used = false;
      LockSupport.parkNanos(SLICE.toNanos());
      Exchange exchange = present.get();
      if (exchange == null) {
        awaitUse();
      } else if (exchange.slicesLeft-- > 0) {
        meanwhile.run();
      } else if (present.compareAndSet(exchange, null)) {
        onTimeout.run();
      }
    }
  }

  private void awaitUse() {
    idle = true;
    while (!used && !closed) {
      LockSupport.park();
    }
    idle = false;
  }

  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
  }
}
