// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.clock;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Reports the changes of a clock to the listeners of one process. Its thread polls only while the
 * clock is stopped or slow, or a breakpoint is armed. Otherwise there is no thread, and the first
 * read of the clock that finds a change starts one.
 */
final class ClockWatcher {
  private final Supplier<ClockState> clock;
  private final List<Consumer<ClockState>> listeners = new CopyOnWriteArrayList<>();
  private volatile long noticed;
  private volatile boolean closed;
  private volatile long reported;
  private @Nullable Thread thread;

  ClockWatcher(Supplier<ClockState> clock, long version) {
    this.clock = clock;
    this.noticed = version;
    this.reported = version;
  }

  ClockRegistration add(Consumer<ClockState> listener) {
    listeners.add(listener);
    if (needsPolling(clock.get())) {
      wake();
    }
    return () -> listeners.remove(listener);
  }

  /** Receives the version that a read of the clock has found. */
  void notice(long version) {
    if (version != noticed) {
      noticed = version;
      wake();
    }
  }

  void close() {
    closed = true;
  }

  private synchronized void wake() {
    if (thread != null) {
      LockSupport.unpark(thread);
    } else if (!closed && !listeners.isEmpty()) {
      thread = new Thread(this::watch, "clock-watcher");
      thread.setDaemon(true);
      thread.start();
    }
  }

  private void watch() {
    while (!endIfIdle()) {
      ClockState state = clock.get();
      if (state.version() == reported) {
        LockSupport.parkNanos(ClusterClock.POLL_NANOS);
      } else if (!closed) {
        reported = state.version();
        listeners.forEach(listener -> report(listener, state));
      }
    }
  }

  private synchronized boolean endIfIdle() {
    ClockState state = clock.get();
    if (closed || listeners.isEmpty() || (state.version() == reported && !needsPolling(state))) {
      thread = null;
    }
    return thread == null;
  }

  private static boolean needsPolling(ClockState state) {
    return !state.isNormal() || !state.armed().isEmpty();
  }

  private static void report(Consumer<ClockState> listener, ClockState state) {
    try {
      listener.accept(state);
    } catch (RuntimeException e) { // the other listeners must still release their messages
      LoggerFactory.getLogger(ClockWatcher.class).warn("a listener of the clock failed", e);
    }
  }
}
