package sandstore.lab.chaos.nemesis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.event.Subscription;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.syntax.LinePlayer;
import sandstore.lab.syntax.MarkedLine;
import sandstore.proto.Event;
import sandstore.wire.NodeId;
import sandstore.wire.transport.DaemonThreads;

/**
 * Plays a schedule on its own thread. It heals the active faults when the schedule ends or is
 * stopped. The schedule follows the cluster's clock, except while one of its own faults holds that
 * clock.
 */
public final class SchedulePlayer implements AutoCloseable {
  private static final int TRIES = 3;
  private static final int USAGE_ERROR = 2;
  private static final long SLEEP_MILLIS = 20;
  private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(5);

  /**
   * How much longer a fault stays if it has had no effect yet. A node notices a full disk only when
   * it writes, and a partition can delay that.
   */
  private static final double MAX_EXTENSION_SECONDS = 15;

  /** How often a fault chooses a chunk, if the workload replaces each before a node checks it. */
  private static final int MAX_CHOICES = 8;

  private final Lab lab;
  private final LinePlayer<MarkedLine> player;
  private final Cluster cluster;
  private final Schedule schedule;
  private final StepPlaceholders placeholders;
  private final Consumer<StepResult> listener;
  private final List<ActiveFault> active = new ArrayList<>();
  private final List<StepResult> played = new ArrayList<>();
  private final Thread thread;
  private final Subscription subscription;
  private volatile boolean stopping;

  // Only the player's thread uses these. They are the times of the last call of elapsed().
  private long scheduleNanos;
  private long realNanos = System.nanoTime();
  private long clusterNanos;

  /**
   * @param planned the step with its placeholders
   * @param choice from 1
   */
  private record Attempt(ScheduleStep planned, int choice) {}

  private static final class ActiveFault {
    final ScheduleStep step;
    final Predicate<Event> effect;
    final long began = System.nanoTime();
    final double until;
    final Attempt attempt;
    StepPlaceholders.@Nullable ChosenChunk chunk;
    String problem = "";
    boolean seen;

    ActiveFault(Attempt attempt, StepPlaceholders.Bound bound, double until) {
      this.attempt = attempt;
      this.step = bound.step();
      this.chunk = bound.chunk();
      this.effect = Nemesis.CATALOG.named(step.nemesis()).effect(step);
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
    this.player = line -> lab.runToEnd(line.text(), reply -> {});
    this.cluster = cluster;
    this.clusterNanos = cluster.clock().nanos();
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
    List<ScheduleStep> waiting = new ArrayList<>(schedule.steps());
    waiting.sort(Comparator.comparingDouble(ScheduleStep::at));
    try {
      while (!stopping && (!waiting.isEmpty() || !activeFaults().isEmpty())) {
        double now = elapsed();
        for (ActiveFault fault : due(now)) {
          end(fault);
        }
        for (ActiveFault fault : activeFaults()) {
          if (!holdsClock() && missedItsChunk(fault, now)) {
            begin(new Attempt(fault.attempt.planned(), fault.attempt.choice() + 1));
          }
        }
        if (!waiting.isEmpty() && waiting.get(0).at() <= now && !conflicts(waiting.get(0))) {
          begin(new Attempt(waiting.remove(0), 1));
        }
        TimeUnit.MILLISECONDS.sleep(SLEEP_MILLIS);
      }
      while (!activeFaults().isEmpty()) {
        for (ActiveFault fault : due(Double.MAX_VALUE)) {
          end(fault);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the cluster goes down, so nothing needs healing
    } finally {
      subscription.close();
    }
  }

  /**
   * Drops a fault whose chunk became garbage before a node noticed the damage. If its file still
   * has the chunk, the fault stays, because then the store has overlooked the damage.
   */
  private boolean missedItsChunk(ActiveFault fault, double now) throws InterruptedException {
    StepPlaceholders.ChosenChunk chunk = fault.chunk;
    if (chunk == null || now < fault.until || fault.attempt.choice() == MAX_CHOICES) {
      return false;
    }
    fault.chunk = null; // ask once
    boolean gone = placeholders.hasLeftItsFile(chunk);
    synchronized (this) {
      return gone && !fault.seen && active.remove(fault);
    }
  }

  /** The time of the schedule, in seconds. */
  private double elapsed() {
    long real = System.nanoTime();
    long now = cluster.clock().nanos();
    scheduleNanos += holdsClock() ? real - realNanos : now - clusterNanos;
    realNanos = real;
    clusterNanos = now;
    return scheduleNanos / 1e9;
  }

  /**
   * While it does, other commands must wait: they could block the thread that restarts the clock.
   */
  private synchronized boolean holdsClock() {
    return active.stream().anyMatch(f -> f.step.target() == Nemesis.Target.CLOCK);
  }

  /** Whether an active fault has the same target, or holds the clock. */
  private synchronized boolean conflicts(ScheduleStep next) {
    if (holdsClock()) {
      return true;
    }
    return !next.begin().isEmpty()
        && active.stream().anyMatch(f -> f.step.target() == next.target());
  }

  private synchronized List<ActiveFault> due(double now) {
    return active.stream()
        .filter(f -> f.step.target() == Nemesis.Target.CLOCK || !holdsClock())
        .filter(f -> f.until + (f.seen ? 0 : MAX_EXTENSION_SECONDS) <= now)
        .toList();
  }

  private synchronized List<ActiveFault> activeFaults() {
    return List.copyOf(active);
  }

  private void begin(Attempt next) throws InterruptedException {
    ScheduleStep step = next.planned();
    String problem = "";
    for (int attempt = 1; attempt <= TRIES; attempt++) {
      if (!step.begin().isEmpty()
          && step.target() != Nemesis.Target.LINKS
          && step.target() != Nemesis.Target.CLOCK) {
        prepareNodes(attempt > 1);
      }
      try {
        StepPlaceholders.Bound bound = placeholders.bind(step);
        double until = elapsed() + step.seconds();
        var fault = new ActiveFault(next, bound, until);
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

  /**
   * A fault has no effect on a node that is still down from an earlier fault or attempt. A node
   * that has just started has no state to damage, so a retry waits for it.
   */
  private void prepareNodes(boolean retry) throws InterruptedException {
    NodeRecovery.recover(lab, cluster, RECOVERY_TIMEOUT);
    if (retry) {
      cluster.awaitInClusterTime(
          view -> view.running().stream().allMatch(n -> n.appliedIndex() > 0), CATCH_UP_TIMEOUT);
    }
  }

  /** Runs the commands that begin a fault. Returns false if the caller should try again. */
  private boolean inject(ActiveFault fault, boolean mayRetry) throws InterruptedException {
    synchronized (this) {
      active.add(fault);
    }
    List<MarkedLine> lines = MarkedLine.all(fault.step.begin());
    LinePlayer.Stop<MarkedLine> stop = player.play(lines).orElse(null);
    if (stop == null) {
      return true;
    }
    boolean preparation = stop.index() == 0 && lines.size() > 1;
    if (mayRetry && !fault.seen && (preparation || stop.result().status() == USAGE_ERROR)) {
      synchronized (this) {
        active.remove(fault); // its node or file is gone; the next attempt may find another
      }
      return false;
    }
    fault.problem = stop.result().message();
    return true;
  }

  private void end(ActiveFault fault) throws InterruptedException {
    for (MarkedLine line : MarkedLine.all(fault.step.end())) {
      if (line.runs("wipe") && mustKeepChunks(fault)) {
        continue;
      }
      CommandResult result = player.play(line);
      for (int i = 1; i < TRIES && result.status() != 0 && result.status() != USAGE_ERROR; i++) {
        TimeUnit.SECONDS.sleep(1);
        result = player.play(line);
      }
      if (result.status() != 0 && result.status() != USAGE_ERROR) {
        fault.problem = line.text() + ": " + result.message();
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

  /** A wipe keeps the chunks of a damaged node only if the node has quarantined itself. */
  private boolean mustKeepChunks(ActiveFault fault) {
    return fault.step.nemesis().equals(MetadataDamage.NAME)
        && !fault.seen
        && !WipeCheck.losesNoFile(cluster, new NodeId(fault.step.word(1)));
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
}
