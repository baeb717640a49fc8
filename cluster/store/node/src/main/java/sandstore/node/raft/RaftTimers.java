// SPDX-License-Identifier: Apache-2.0
package sandstore.node.raft;

import com.alipay.sofa.jraft.core.Scheduler;
import com.alipay.sofa.jraft.util.timer.Timeout;
import com.alipay.sofa.jraft.util.timer.Timer;
import com.alipay.sofa.jraft.util.timer.TimerTask;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import sandstore.wire.clock.ClockScheduler;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.settings.Timing;
import sandstore.wire.transport.DaemonThreads;
import sandstore.wire.transport.PeriodicTask;

/**
 * The timers of one JRaft node, on the cluster's clock. As a {@link Scheduler}, it runs the
 * leader's heartbeats and retries, and ends a transfer or a catch-up that takes too long.
 */
final class RaftTimers implements Scheduler {
  /** A longer delay means that the timer is suspended, or that the pace is manual. */
  private static final long SUSPENDED_NANOS = Timing.NEVER.toNanos() / 2;

  final RoleTimer vote = new RoleTimer();
  final RoleTimer stepDown = new RoleTimer();

  /** For JRaft's election timer and snapshot timer, which this store replaces. */
  final RoleTimer disabled = new RoleTimer();

  private final NodeSettings settings;
  private final ClusterClock clock;
  private final ClockScheduler replication;

  /** Its tasks take the node's lock, which a slow disk can block. Heartbeats must not wait. */
  private final ClockScheduler roles;

  RaftTimers(NodeSettings settings, ClusterClock clock) {
    this.settings = settings;
    this.clock = clock;
    replication = clock.newScheduler(2, new DaemonThreads("raft-heartbeats"));
    roles = clock.newScheduler("raft-timers");
    roles.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy()); // after shutdown
  }

  ClusterClock clock() {
    return clock;
  }

  /** Runs a short task at a time of {@link ClusterClock#millis}, unless the node has shut down. */
  void runAt(long dueMillis, Runnable task) {
    var unused = roles.scheduleAt(task, TimeUnit.MILLISECONDS.toNanos(dueMillis));
  }

  /** When the leader sends its next heartbeat; empty while all of them wait for a reply. */
  OptionalLong heartbeatDueNanos() {
    return replication.nextDueNanos().stream()
        .filter(due -> due <= clock.after(2 * settings.timing().heartbeat().toNanos()))
        .findAny();
  }

  /**
   * No delay is longer than the election timeout, unless {@link RaftNodeOptions} has stretched it.
   */
  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    long nanos = Math.min(unit.toNanos(delay), settings.timing().electionTimeout().toNanos());
    return replication.schedule(task, nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable task, long initialDelay, long period, TimeUnit unit) {
    return PeriodicTask.atFixedRate(replication, task, initialDelay, period, unit);
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable task, long initialDelay, long delay, TimeUnit unit) {
    return PeriodicTask.withFixedDelay(replication, task, initialDelay, delay, unit);
  }

  /** Ends all timers. It interrupts no task that may be writing the term to disk. */
  @Override
  public void shutdown() {
    replication.shutdownNow();
    roles.shutdown();
  }

  /** A timer that JRaft starts again after each timeout, as long as the node has a certain role. */
  final class RoleTimer implements Timer {
    private volatile @Nullable Future<?> pending;

    /** Empty if the timer is stopped or suspended. */
    OptionalLong dueNanos() {
      Future<?> next = pending;
      return next == null || next.isDone()
          ? OptionalLong.empty()
          : OptionalLong.of(ClockScheduler.dueNanos(next));
    }

    @Override
    public Timeout newTimeout(TimerTask task, long delay, TimeUnit unit) {
      var timeout = new RoleTimeout(this, task);
      timeout.future = roles.schedule(timeout, delay, unit);
      pending = unit.toNanos(delay) < SUSPENDED_NANOS ? timeout.future : null;
      return timeout;
    }

    /** JRaft has already cancelled its timeout, and {@link #shutdown} ends the thread. */
    @Override
    public Set<Timeout> stop() {
      return Set.of();
    }
  }

  private static final class RoleTimeout implements Timeout, Runnable {
    private final Timer timer;
    private final TimerTask task;
    private volatile Future<?> future = new CompletableFuture<>();

    RoleTimeout(Timer timer, TimerTask task) {
      this.timer = timer;
      this.task = task;
    }

    @Override
    public void run() {
      try {
        task.run(this);
      } catch (Exception e) {
        LoggerFactory.getLogger(RaftTimers.class).warn("a timer of JRaft failed", e);
      }
    }

    @Override
    public Timer timer() {
      return timer;
    }

    @Override
    public TimerTask task() {
      return task;
    }

    @Override
    public boolean isExpired() {
      return future.isDone() && !future.isCancelled();
    }

    @Override
    public boolean isCancelled() {
      return future.isCancelled();
    }

    @Override
    public boolean cancel() {
      return future.cancel(false);
    }
  }
}
