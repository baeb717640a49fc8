// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.clock;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A scheduled executor whose delays and periods are cluster time. Tasks run in the order of their
 * due times. A task without a delay also runs while the clock is stopped. A cancelled task leaves
 * the queue at once, and {@link #shutdown} discards the tasks that are not yet due.
 */
public final class ClockScheduler extends ScheduledThreadPoolExecutor {
  private final ClusterClock clock;
  private final AtomicLong sequence = new AtomicLong();
  private volatile @Nullable ClockRegistration listed;

  ClockScheduler(ClusterClock clock, int threads, ThreadFactory factory) {
    super(threads, factory);
    this.clock = clock;
    setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  public ClusterClock clock() {
    return clock;
  }

  /** The cluster time at which a task of any such scheduler runs next. */
  public static long dueNanos(Future<?> scheduled) {
    return ((Task<?>) scheduled).due;
  }

  /** The due time of the first task that waits. */
  public OptionalLong nextDueNanos() {
    return getQueue().peek() instanceof Task<?> first
        ? OptionalLong.of(first.due)
        : OptionalLong.empty();
  }

  /** Runs a task when {@link ClusterClock#nanos} reaches a time. */
  public ScheduledFuture<?> scheduleAt(Runnable task, long dueNanos) {
    return enqueue(new Task<>(Executors.callable(task), dueNanos, 0, null));
  }

  /** Runs a task when the timer is due. Until then, {@link ClusterClock#timers} lists the timer. */
  public ScheduledFuture<?> schedule(Runnable task, NamedTimer timer) {
    if (listed == null) {
      listTimers();
    }
    return enqueue(new Task<>(Executors.callable(task), timer.dueNanos(), 0, timer));
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    return scheduleAt(task, clock.after(unit.toNanos(delay)));
  }

  @Override
  public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
    return enqueue(new Task<>(task, clock.after(unit.toNanos(delay)), 0, null));
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable task, long initialDelay, long period, TimeUnit unit) {
    return repeat(task, unit.toNanos(initialDelay), positive(unit.toNanos(period)));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable task, long initialDelay, long delay, TimeUnit unit) {
    return repeat(task, unit.toNanos(initialDelay), -positive(unit.toNanos(delay)));
  }

  private static long positive(long period) {
    if (period <= 0) {
      throw new IllegalArgumentException("a period must be positive");
    }
    return period;
  }

  private ScheduledFuture<?> repeat(Runnable task, long delayNanos, long period) {
    return enqueue(new Task<>(Executors.callable(task), clock.after(delayNanos), period, null));
  }

  private <V> ScheduledFuture<V> enqueue(Task<V> task) {
    var unused = super.schedule(task, 0, TimeUnit.NANOSECONDS);
    return task;
  }

  /** Puts our own task into the queue, which then asks that task how long to wait. */
  @Override
  @SuppressWarnings("unchecked")
  protected <V> RunnableScheduledFuture<V> decorateTask(
      Runnable task, RunnableScheduledFuture<V> onRealTime) {
    return (RunnableScheduledFuture<V>) task;
  }

  private synchronized void listTimers() {
    if (listed == null && !isShutdown()) {
      listed = clock.addTimers(this::namedTimers);
    }
  }

  private List<NamedTimer> namedTimers() {
    List<NamedTimer> timers = new ArrayList<>();
    for (Runnable queued : getQueue()) {
      if (queued instanceof Task<?> task && task.name != null) {
        timers.add(task.name);
      }
    }
    return timers;
  }

  @Override
  protected synchronized void terminated() {
    if (listed != null) {
      listed.close();
    }
  }

  private final class Task<V> extends FutureTask<V> implements RunnableScheduledFuture<V> {
    private final long number = sequence.incrementAndGet();
    private final @Nullable NamedTimer name;

    /** In nanoseconds: positive for a fixed rate, negative for a fixed delay, 0 for one run. */
    private final long period;

    private volatile long due;

    Task(Callable<V> task, long due, long period, @Nullable NamedTimer name) {
      super(task);
      this.due = due;
      this.period = period;
      this.name = name;
    }

    @Override
    public boolean isPeriodic() {
      return period != 0;
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(clock.realWaitNanos(due), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      if (other instanceof Task<?> task) {
        return due == task.due ? Long.compare(number, task.number) : Long.compare(due, task.due);
      }
      return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
    }

    @Override
    public boolean cancel(boolean interrupt) {
      boolean cancelled = super.cancel(interrupt);
      if (cancelled) {
        remove(this);
      }
      return cancelled;
    }

    @Override
    public void run() {
      if (period == 0) {
        super.run();
      } else if (runAndReset()) {
        long last = due;
        due = period > 0 ? last + period : clock.after(-period);
        try {
          var unused = enqueue(this);
        } catch (RejectedExecutionException shutDown) {
          cancel(false);
        }
      }
    }
  }
}
