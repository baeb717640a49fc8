// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.transport;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import sandstore.wire.clock.ClockScheduler;

/**
 * One timer for the deadlines of many calls, so that a call that ends in time wakes no thread. With
 * the usual timeout of a second, it runs once a second. Thread-safe.
 */
public final class ExpiryCheck {
  /** The deadline of a call without a timeout. */
  public static final long NEVER = Long.MAX_VALUE;

  private final ClockScheduler timer;
  private final LongUnaryOperator expire;

  /** The time of the next check. It is never later than the earliest deadline. */
  private final AtomicLong next = new AtomicLong(NEVER);

  /**
   * Creates a check that is idle until {@link #runAt}.
   *
   * @param expire ends the calls that are due at a cluster time, and returns the earliest deadline
   *     of the others
   */
  public ExpiryCheck(ClockScheduler timer, LongUnaryOperator expire) {
    this.timer = timer;
    this.expire = expire;
  }

  /** Makes sure that a check runs at this cluster time. Register the call first. */
  public void runAt(long dueNanos) {
    if (dueNanos < next.get() && dueNanos < next.getAndAccumulate(dueNanos, Math::min)) {
      try {
        var unused = timer.scheduleAt(() -> check(dueNanos), dueNanos);
      } catch (RejectedExecutionException closing) {
        // The connection closes too, and that ends its calls.
      }
    }
  }

  private void check(long planned) {
    if (next.compareAndSet(planned, NEVER)) { // otherwise an earlier check has replaced this one
      runAt(expire.applyAsLong(timer.clock().nanos()));
    }
  }
}
