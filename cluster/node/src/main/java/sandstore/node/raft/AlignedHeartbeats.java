// SPDX-License-Identifier: Apache-2.0
package sandstore.node.raft;

import com.alipay.sofa.jraft.core.Scheduler;
import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * Makes the leader send the heartbeats to all followers together. JRaft has one timer for each
 * follower, and they drift apart. The first message after a pause costs several times as much as
 * the next ones, because the processor's caches are cold.
 *
 * @param timers JRaft's scheduler
 * @param interval between two heartbeats
 */
record AlignedHeartbeats(Scheduler timers, Duration interval) implements Scheduler {
  /** JRaft computes delays in whole milliseconds, so a delay can end just before a tick. */
  private static final long SLACK_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    return timers.schedule(
        task, align(System.nanoTime(), unit.toNanos(delay)), TimeUnit.NANOSECONDS);
  }

  /**
   * Shortens a delay so that it ends at a multiple of the interval. It leaves longer delays, which
   * are timeouts, and delays without such a multiple. All values are nanoseconds.
   */
  long align(long now, long delay) {
    long aligned =
        delay + SLACK_NANOS - Math.floorMod(now + delay + SLACK_NANOS, interval.toNanos());
    return delay > interval.toNanos() || aligned <= 0 ? delay : aligned;
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable task, long first, long period, TimeUnit unit) {
    return timers.scheduleAtFixedRate(task, first, period, unit);
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable task, long first, long period, TimeUnit unit) {
    return timers.scheduleWithFixedDelay(task, first, period, unit);
  }

  @Override
  public void shutdown() {
    timers.shutdown();
  }
}
