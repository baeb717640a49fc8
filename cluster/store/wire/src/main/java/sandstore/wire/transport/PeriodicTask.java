// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.transport;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * A periodic task that continues after a failed run. The JDK's executors cancel a periodic task at
 * its first exception, and report nothing. This class logs the first of consecutive failures
 * instead.
 */
public final class PeriodicTask implements Runnable {
  private final Runnable task;
  private volatile boolean failing;

  /** Wraps a task that its owner schedules again after each run. {@link #run} never throws. */
  public PeriodicTask(Runnable task) {
    this.task = task;
  }

  /** Like {@link ScheduledExecutorService#scheduleWithFixedDelay}. */
  public static ScheduledFuture<?> withFixedDelay(
      ScheduledExecutorService timer, Runnable task, long initialDelay, long delay, TimeUnit unit) {
    return timer.scheduleWithFixedDelay(new PeriodicTask(task), initialDelay, delay, unit);
  }

  /** Like {@link ScheduledExecutorService#scheduleAtFixedRate}. */
  public static ScheduledFuture<?> atFixedRate(
      ScheduledExecutorService timer,
      Runnable task,
      long initialDelay,
      long period,
      TimeUnit unit) {
    return timer.scheduleAtFixedRate(new PeriodicTask(task), initialDelay, period, unit);
  }

  @Override
  public void run() {
    try {
      task.run();
      failing = false;
    } catch (RuntimeException | Error e) {
      if (!failing) {
        LoggerFactory.getLogger(PeriodicTask.class)
            .warn("a periodic task failed; it will run again", e);
      }
      failing = true;
    }
  }
}
