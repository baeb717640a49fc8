package sandstore.lab.chaos.nemesis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.reply.CommandResult;
import sandstore.proto.Event;
import sandstore.wire.transport.DaemonThreads;

/**
 * Plays a schedule on its own thread. It heals the active faults when the schedule ends or is
 * stopped.
 */
public final class SchedulePlayer implements AutoCloseable {
  private static final int TRIES = 3;
  private static final int USAGE_ERROR = 2;
  private static final long SLEEP_MILLIS = 20;
  private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(20);

  /**
   * How much longer a fault stays if it has had no effect yet. A node notices a full disk only when
   * it writes, and a partition can delay that.
   */
  private static final double MAX_EXTENSION_SECONDS = 15;

  private final Lab lab;
  private final Cluster cluster;
  private final Schedule schedule;
  private final StepPlaceholders placeholders;
  private final Consumer<StepResult> listener;
  private final List<ActiveFault> active = new ArrayList<>();
  private final List<StepResult> played = new ArrayList<>();
  private final Thread thread;
  private final AutoCloseable subscription;
  private volatile boolean stopping;

  private static final class ActiveFault {
    final ScheduleStep step;
    final Predicate<Event> effect;
    final long began = System.nanoTime();
    final double until;
    String problem = "";
    boolean seen;

    ActiveFault(ScheduleStep step, Predicate<Event> effect, double until) {
      this.step = step;
      this.effect = effect;
      this.until = until;
      this.seen = step.begin().isEmpty(); // a step that only heals needs no effect
    }

    StepResult played(long ended) {
      return new StepResult(step, began, ended, seen, problem);
    }
  }

  /**
   * Starts at once.
   *
   * @param listener is called at the start and at the end of each fault
   */
  public SchedulePlayer(
      Lab lab, Cluster cluster, Schedule schedule, Consumer<StepResult> listener) {
    this.lab = lab;
    this.cluster = cluster;
    this.schedule = schedule;
    this.placeholders = new StepPlaceholders(cluster, new Random(schedule.seed()));
    this.listener = listener;
    this.subscription = lab.listen((event, view) -> onEvent(event.event()));
    this.thread = new DaemonThreads("nemesis").newThread(this::run);
    thread.start();
  }

  private synchronized void onEvent(Event event) {
    for (ActiveFault fault : active) {
      fault.seen = fault.seen || fault.effect.test(event);
    }
  }

  private void run() {
    long startNanos = System.nanoTime();
    List<ScheduleStep> waiting = new ArrayList<>(schedule.steps());
    waiting.sort(Comparator.comparingDouble(ScheduleStep::at));
    try {
      while (!stopping && (!waiting.isEmpty() || !activeFaults().isEmpty())) {
        double now = (System.nanoTime() - startNanos) / 1e9;
        for (ActiveFault fault : due(now)) {
          end(fault);
        }
        if (!waiting.isEmpty() && waiting.get(0).at() <= now && !conflicts(waiting.get(0))) {
          begin(waiting.remove(0), startNanos);
        }
        TimeUnit.MILLISECONDS.sleep(SLEEP_MILLIS);
      }
      for (ActiveFault fault : activeFaults()) {
        end(fault);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the cluster goes down, so nothing needs healing
    } finally {
      close(subscription);
    }
  }

  /** Whether an active fault has the same target. */
  private synchronized boolean conflicts(ScheduleStep next) {
    return !next.begin().isEmpty()
        && active.stream().anyMatch(f -> f.step.target() == next.target());
  }

  private synchronized List<ActiveFault> due(double now) {
    return active.stream()
        .filter(f -> f.until + (f.seen ? 0 : MAX_EXTENSION_SECONDS) <= now)
        .toList();
  }

  private synchronized List<ActiveFault> activeFaults() {
    return List.copyOf(active);
  }

  private void begin(ScheduleStep step, long started) throws InterruptedException {
    if (!step.begin().isEmpty() && step.target() == Nemesis.Target.NODES) {
      // This fault would have no effect on a node that is still down from an earlier one.
      NodeRecovery.recover(lab, cluster, RECOVERY_TIMEOUT);
    }
    String problem = "";
    for (int attempt = 1; attempt <= TRIES; attempt++) {
      try {
        ScheduleStep bound = placeholders.bind(step);
        double until = (System.nanoTime() - started) / 1e9 + step.seconds();
        var fault =
            new ActiveFault(bound, Nemesis.CATALOG.named(bound.nemesis()).effect(bound), until);
        if (inject(fault, attempt < TRIES)) {
          listener.accept(fault.played(0));
          return;
        }
      } catch (StepPlaceholders.NoValueException e) {
        problem = String.valueOf(e.getMessage());
      }
    }
    var skipped = new StepResult(step, System.nanoTime(), System.nanoTime(), false, problem);
    synchronized (this) {
      played.add(skipped);
    }
    listener.accept(skipped);
  }

  /** Runs the commands that begin a fault. Returns false if the caller should try again. */
  private boolean inject(ActiveFault fault, boolean mayRetry) {
    synchronized (this) {
      active.add(fault);
    }
    List<String> lines = fault.step.begin();
    for (int i = 0; i < lines.size(); i++) {
      CommandResult result = lab.run(lines.get(i), reply -> {});
      if (result.status() != 0) {
        boolean preparation = i == 0 && lines.size() > 1;
        if (mayRetry && !fault.seen && (preparation || result.status() == USAGE_ERROR)) {
          synchronized (this) {
            active.remove(fault); // its node or file is gone; the next attempt may find another
          }
          return false;
        }
        fault.problem = result.message();
        break;
      }
    }
    return true;
  }

  private void end(ActiveFault fault) throws InterruptedException {
    for (String line : fault.step.end()) {
      CommandResult result = lab.run(line, reply -> {});
      for (int i = 1; i < TRIES && result.status() != 0 && result.status() != USAGE_ERROR; i++) {
        TimeUnit.SECONDS.sleep(1);
        result = lab.run(line, reply -> {});
      }
      if (result.status() != 0 && result.status() != USAGE_ERROR) {
        fault.problem = line + ": " + result.message();
      }
    }
    StepResult ended;
    synchronized (this) {
      active.remove(fault);
      ended = fault.played(System.nanoTime());
      played.add(ended);
    }
    listener.accept(ended);
  }

  public Schedule schedule() {
    return schedule;
  }

  public boolean running() {
    return thread.isAlive();
  }

  /** All faults so far, including the active ones. */
  public synchronized List<StepResult> played() {
    List<StepResult> all = new ArrayList<>(played);
    active.forEach(f -> all.add(f.played(0)));
    return all;
  }

  /** Waits until the schedule has ended. */
  public void await() throws InterruptedException {
    thread.join();
  }

  /** Heals the active faults, and stops. */
  public void stop() throws InterruptedException {
    stopping = true;
    thread.join();
  }

  /** Stops at once. Active faults stay. */
  @Override
  public void close() {
    thread.interrupt();
  }

  private static void close(AutoCloseable subscription) {
    try {
      subscription.close();
    } catch (Exception e) {
      throw new IllegalStateException("failed to remove the event listener", e);
    }
  }
}
