// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.clock;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import sandstore.wire.clock.ClockFile.Change;

/**
 * The time of one cluster, as one of its nodes or the lab sees it. Cluster time equals {@link
 * System#nanoTime} until the clock is first stopped or slowed, and lags behind it from then on. It
 * is the same in all processes that share the clock. Thread-safe.
 *
 * <p>The controls throw {@link IllegalStateException} unless the clock {@link #isControllable}.
 */
public final class ClusterClock implements AutoCloseable {
  /** One attempt of a wait, such as {@code nanos -> latch.await(nanos, NANOSECONDS)}. */
  public interface TimedWait {
    /** Waits for at most this real time, and returns whether the awaited thing has happened. */
    boolean await(long realNanos) throws InterruptedException;
  }

  /** Real time, for deployments and for clients outside the lab. It cannot be controlled. */
  public static final ClusterClock REAL = new ClusterClock(null, System::nanoTime);

  public static final double MIN_RATE = 0.01;

  /** How late a process may notice a change of a stopped or slow clock. */
  static final long POLL_NANOS = 5_000_000;

  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long MAX_DELAY_NANOS = Long.MAX_VALUE / 4;

  private final LongSupplier realTime;
  private final ClockWatcher watcher;
  private final List<Supplier<? extends Collection<NamedTimer>>> timerSources =
      new CopyOnWriteArrayList<>();
  private final ClockScheduler timeouts;
  private volatile @Nullable ClockFile file;

  /** The state of a clock that has no file. */
  private volatile ClockState unshared;

  private ClusterClock(@Nullable ClockFile file, LongSupplier realTime) {
    this.file = file;
    this.realTime = realTime;
    long now = realTime.getAsLong();
    unshared = ClockState.normal(0, now, now);
    watcher = new ClockWatcher(this::state, file == null ? 0 : file.newest().version());
    timeouts = newScheduler("clock-timeouts");
    timeouts.setKeepAliveTime(1, TimeUnit.MINUTES);
    timeouts.allowCoreThreadTimeOut(true);
  }

  /** Creates a running clock that other processes of this machine can open. Replaces the file. */
  public static ClusterClock create(Path file) throws IOException {
    return new ClusterClock(ClockFile.create(file, System::nanoTime), System::nanoTime);
  }

  /**
   * Opens the clock that {@link #create} made.
   *
   * @throws IOException if the file is missing, or is not a clock
   */
  public static ClusterClock open(Path file) throws IOException {
    return open(file, System::nanoTime);
  }

  static ClusterClock open(Path file, LongSupplier realTime) throws IOException {
    return new ClusterClock(ClockFile.open(file, realTime), realTime);
  }

  /** Creates a running clock that no other process shares. */
  public static ClusterClock inMemory() {
    return inMemory(System::nanoTime);
  }

  static ClusterClock inMemory(LongSupplier realTime) {
    return new ClusterClock(ClockFile.inMemory(realTime), realTime);
  }

  /** The cluster time in nanoseconds, from an arbitrary origin. */
  public long nanos() {
    long real = realTime.getAsLong(); // first, so that the state is not older than this time
    return newest().clusterAt(real);
  }

  /** {@link #nanos} in milliseconds, rounded down. It is not the time of day. */
  public long millis() {
    return Math.floorDiv(nanos(), NANOS_PER_MILLI);
  }

  /** The cluster time after a delay. A negative delay counts as 0, and none overflows. */
  public long after(long delayNanos) {
    return nanos() + Math.max(0, Math.min(delayNanos, MAX_DELAY_NANOS));
  }

  /** How much time the clock has lost through stops and slow motion, in nanoseconds. */
  public long lagNanos() {
    long real = realTime.getAsLong();
    ClockState state = newest();
    return Math.max(real, state.realNanos()) - state.clusterAt(real);
  }

  /** The present state. A clock that has reached its limit is stopped. */
  public ClockState state() {
    ClockState state = newest();
    return state.limitNanos() == ClockState.NO_LIMIT ? state : state.at(realTime.getAsLong());
  }

  private ClockState newest() {
    ClockFile shared = file;
    if (shared == null) {
      return unshared;
    }
    ClockState state = shared.newest();
    watcher.notice(state.version());
    return state;
  }

  /**
   * The cluster time at a past {@link System#nanoTime}. The clock remembers about a thousand
   * changes, and assumes normal speed before them.
   */
  public long clusterNanosAt(long realNanos) {
    ClockFile shared = file;
    ClockState state = shared == null ? unshared : shared.find(s -> s.realNanos() <= realNanos);
    return state.clusterAt(realNanos) - Math.max(0, state.realNanos() - realNanos);
  }

  /** The {@link System#nanoTime} at which the clock first showed a past cluster time. */
  public long realNanosAt(long clusterNanos) {
    ClockFile shared = file;
    ClockState state =
        shared == null ? unshared : shared.find(s -> s.clusterNanos() < clusterNanos);
    return state.clusterNanos() < clusterNanos && !state.isStopped()
        ? state.realAt(clusterNanos)
        : state.realNanos() + (clusterNanos - state.clusterNanos());
  }

  /**
   * How much real time the last {@code clusterNanos} of cluster time have taken, in nanoseconds.
   */
  public long realDurationOfLast(long clusterNanos) {
    long real = realTime.getAsLong();
    return real - realNanosAt(clusterNanosAt(real) - clusterNanos);
  }

  /** False for {@link #REAL} and after {@link #close}. */
  public boolean isControllable() {
    return file != null;
  }

  /** Stops the clock, so that timers and messages wait. Breakpoints remain armed. */
  public void stop() {
    change(now -> new Change(0, ClockState.NO_LIMIT, now.armed(), now.hit()));
  }

  /**
   * Lets the clock run.
   *
   * @throws IllegalArgumentException unless the rate is between {@link #MIN_RATE} and 1
   */
  public void run(double rate) {
    if (!(rate >= MIN_RATE && rate <= 1)) {
      throw new IllegalArgumentException("the rate must be between 0.01 and 1, not " + rate);
    }
    change(now -> new Change(rate, ClockState.NO_LIMIT, now.armed(), null));
  }

  /**
   * Lets the clock run at full speed exactly to a cluster time, while messages wait. Returns at
   * once. The timers that are due by then fire. If that time has passed, the clock stops now.
   */
  public void runTo(long clusterNanos) {
    change(now -> new Change(1, clusterNanos, now.armed(), null));
  }

  /** Replaces the armed breakpoints. An empty set disarms all. */
  public void arm(Set<Breakpoint> breakpoints) {
    change(now ->
        new Change(
            now.rate(), now.limitNanos(), breakpoints, breakpoints.isEmpty() ? now.hit() : null));
  }

  public boolean isArmed(Breakpoint breakpoint) {
    return newest().armed().contains(breakpoint);
  }

  /**
   * If the breakpoint is armed, stops the clock and disarms all breakpoints. Of several nodes, only
   * the first one succeeds. Never blocks, and works on every clock. See {@link BreakpointHit}.
   *
   * @return whether this call stopped the clock
   */
  public boolean hit(Breakpoint breakpoint, String node, String detail) {
    ClockFile shared = file;
    if (shared == null || !isArmed(breakpoint)) {
      return false;
    }
    var stop =
        new Change(0, ClockState.NO_LIMIT, Set.of(), new BreakpointHit(breakpoint, node, detail));
    return change(shared, now -> now.armed().contains(breakpoint) ? stop : Change.of(now));
  }

  private void change(Function<ClockState, Change> next) {
    ClockFile shared = file;
    if (shared == null) {
      throw new IllegalStateException("this clock follows real time, and cannot be controlled");
    }
    change(shared, next);
  }

  private boolean change(ClockFile shared, Function<ClockState, Change> next) {
    while (true) {
      ClockState previous = shared.newest();
      ClockState now = previous.at(realTime.getAsLong());
      Change change = next.apply(now);
      if (change.equals(Change.of(now))) {
        return false;
      }
      if (shared.publish(previous, change)) {
        watcher.notice(shared.newest().version());
        return true;
      }
    }
  }

  /**
   * Reports changes of {@link #state} on one thread, in order. Of rapid changes, it may report only
   * the last. If another process changes a clock that ran normally without breakpoints, the report
   * follows this instance's next read of the clock. A listener must not block.
   */
  public ClockRegistration onChange(Consumer<ClockState> listener) {
    return isControllable() ? watcher.add(listener) : () -> {};
  }

  /** Adds a source for {@link #timers}, at most until {@link #close}. Any thread may call it. */
  public ClockRegistration addTimers(Supplier<? extends Collection<NamedTimer>> source) {
    if (isControllable()) {
      timerSources.add(source);
    }
    return () -> timerSources.remove(source);
  }

  /** The named timers of this instance, which belongs to one node or to the lab; earliest first. */
  public List<NamedTimer> timers() {
    return timerSources.stream()
        .<NamedTimer>flatMap(source -> source.get().stream())
        .sorted(
            Comparator.comparingLong(NamedTimer::dueNanos)
                .thenComparing(NamedTimer::kind)
                .thenComparing(NamedTimer::peer))
        .toList();
  }

  /** Creates a scheduler with one daemon thread of this name. The caller shuts it down. */
  public ClockScheduler newScheduler(String threadName) {
    return newScheduler(
        1,
        task -> {
          Thread thread = new Thread(task, threadName);
          thread.setDaemon(true);
          return thread;
        });
  }

  /** Creates a scheduler. The caller shuts it down. */
  public ClockScheduler newScheduler(int threads, ThreadFactory factory) {
    return new ClockScheduler(this, threads, factory);
  }

  /** Runs a short task that never blocks after a delay, on a thread that all callers share. */
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    return timeouts.schedule(task, delay, unit);
  }

  /** Like {@link CompletableFuture#orTimeout}. Returns the same future. */
  public <T> CompletableFuture<T> orTimeout(
      CompletableFuture<T> future, long timeout, TimeUnit unit) {
    if (!future.isDone()) {
      Future<?> timer =
          schedule(() -> future.completeExceptionally(new TimeoutException()), timeout, unit);
      var unused = future.whenComplete((result, failure) -> timer.cancel(false));
    }
    return future;
  }

  /**
   * How long a thread that waits for a cluster time should block before it asks again.
   *
   * @return real nanoseconds; 0 or less if that cluster time has come
   */
  public long realWaitNanos(long dueNanos) {
    long real = realTime.getAsLong();
    ClockState state = newest();
    long remaining = dueNanos - state.clusterAt(real);
    if (remaining <= 0 || remaining >= POLL_NANOS) {
      return remaining;
    }
    return state.isStopped() || dueNanos > state.limitNanos()
        ? POLL_NANOS
        : Math.min(POLL_NANOS, (long) (remaining / state.rate()));
  }

  /**
   * Repeats a wait until it succeeds or the timeout has passed in cluster time; at least once.
   *
   * @return false after the timeout
   */
  public boolean await(long timeoutNanos, TimedWait wait) throws InterruptedException {
    long due = after(timeoutNanos);
    do {
      if (wait.await(Math.max(0, realWaitNanos(due)))) {
        return true;
      }
    } while (nanos() < due);
    return false;
  }

  /** Like {@link Future#get(long, TimeUnit)}. */
  public <T extends @Nullable Object> T get(Future<T> future, long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    long due = after(unit.toNanos(timeout));
    while (true) {
      try {
        return future.get(Math.max(0, realWaitNanos(due)), TimeUnit.NANOSECONDS);
      } catch (TimeoutException e) {
        if (nanos() >= due) {
          throw e;
        }
      }
    }
  }

  /** Sleeps for a duration of cluster time. */
  public void sleep(Duration duration) throws InterruptedException {
    sleepUntil(after(TimeUnit.NANOSECONDS.convert(duration)));
  }

  /** Sleeps until the timer is due. Meanwhile, {@link #timers} lists it. */
  public void sleep(NamedTimer timer) throws InterruptedException {
    ClockRegistration listed = addTimers(() -> List.of(timer));
    try {
      sleepUntil(timer.dueNanos());
    } finally {
      listed.close();
    }
  }

  private void sleepUntil(long dueNanos) throws InterruptedException {
    for (long wait = realWaitNanos(dueNanos); wait > 0; wait = realWaitNanos(dueNanos)) {
      TimeUnit.NANOSECONDS.sleep(wait);
    }
  }

  /**
   * Leaves the shared clock without changing it. This instance continues at normal speed, so that
   * its remaining waits end. Its listeners get no further report.
   */
  @Override
  public synchronized void close() {
    if (file != null) {
      watcher.close();
      unshared = ClockState.normal(state().version() + 1, realTime.getAsLong(), nanos());
      file = null;
      timerSources.clear();
    }
  }
}
