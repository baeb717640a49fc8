package sandstore.wire.transport;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Repeats a task for a limited time after each sign of activity. So an idle process does not wake
 * up for it. Thread-safe.
 */
public final class ActivityPoll {
  private final ScheduledExecutorService timer;
  private final long periodMillis;
  private final int runs;
  private final Runnable task;
  private final AtomicInteger left = new AtomicInteger();

  /**
   * @param runs how often the task runs after the last {@link #wake}; at least 1
   */
  public ActivityPoll(ScheduledExecutorService timer, long periodMillis, int runs, Runnable task) {
    this.timer = timer;
    this.periodMillis = periodMillis;
    this.runs = runs;
    this.task = new PeriodicTask(task);
  }

  /** Makes the task run within one period. Never blocks. */
  public void wake() {
    if (left.getAndSet(runs) == 0) {
      schedule();
    }
  }

  private void run() {
    boolean again = left.decrementAndGet() > 0;
    task.run();
    if (again) {
      schedule();
    }
  }

  private void schedule() {
    try {
      var unused = timer.schedule(this::run, periodMillis, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException closed) {
      // The owner has stopped.
    }
  }
}
