// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.clock;

import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import sandstore.lab.cluster.control.NodeCalls;
import sandstore.lab.event.EventFeed;
import sandstore.lab.event.LocalEvents;
import sandstore.lab.view.ClusterView;
import sandstore.proto.ClockChanged;
import sandstore.proto.ClockStepped;
import sandstore.proto.Event;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.clock.Breakpoint;
import sandstore.wire.clock.BreakpointHit;
import sandstore.wire.clock.ClockRegistration;
import sandstore.wire.clock.ClockState;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.transport.DaemonThreads;

/**
 * Stops and runs the clock of a local cluster, and reports each change as an event. Each public
 * method returns when the view shows its effect. While the clock runs normally and no condition is
 * set, nothing runs here. Thread-safe.
 */
public final class ClockControl implements AutoCloseable {
  private static final Duration FOLD_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration POLL = Duration.ofMillis(100);

  private record StopCondition(String text, Predicate<ClusterView> test) {}

  private final ClusterClock clock;
  private final EventFeed feed;
  private final LocalEvents events;
  private final TimerSurvey timers;
  private final ClockRegistration registration;
  private final ExecutorService watchers =
      Executors.newCachedThreadPool(new DaemonThreads("clock-control"));
  private final Semaphore stepPermit = new Semaphore(1, true);
  private volatile @Nullable StopCondition condition;
  private long reportedVersion;
  private String reportedUntil = "";
  private boolean reportedBookkeeping;
  private boolean surveying;
  private boolean showsBookkeeping;

  public ClockControl(ClusterClock clock, EventFeed feed, LocalEvents events, NodeCalls calls) {
    this.clock = clock;
    this.feed = feed;
    this.events = events;
    timers = new TimerSurvey(clock, feed, events, calls);
    reportedVersion = clock.state().version();
    registration = clock.onChange(state -> report(""));
  }

  /** Stops the clock. A breakpoint remains set. */
  public void stop() {
    change(clock::stop);
    timers.refresh();
  }

  /** Lets the clock run at a rate from {@link ClusterClock#MIN_RATE} to 1. */
  public void run(double rate) {
    change(() -> clock.run(rate));
  }

  /** Replaces the breakpoint, and lets the clock run at its last rate. */
  public void runUntil(Breakpoint breakpoint) {
    change(() -> {
      condition = null;
      clock.arm(Set.of(breakpoint));
      // A running clock may have reached the breakpoint already.
      if (clock.state().messagesWait() && clock.isArmed(breakpoint)) {
        clock.run(feed.view().clock().lastRate());
      }
    });
  }

  /** The same for a condition, which the lab evaluates. If it is true now, the clock stops now. */
  public void runUntil(String text, Predicate<ClusterView> test) {
    var wanted = new StopCondition(text, test);
    boolean alreadyTrue = test.test(feed.view());
    change(() -> {
      clock.arm(Set.of());
      condition = wanted;
      if (alreadyTrue) {
        stopFor(wanted);
      } else {
        clock.run(feed.view().clock().lastRate());
        watchers.execute(() -> watch(wanted));
      }
    });
  }

  /** Removes the breakpoint or condition. */
  public void clearBreakpoint() {
    change(() -> {
      condition = null;
      clock.arm(Set.of());
    });
  }

  /** Sets whether steps and pictures include the store's own entries and messages. */
  public void showBookkeeping(boolean shown) {
    change(() -> showsBookkeeping = shown);
  }

  /** Brings the clock and its timers in the view up to date. */
  public void refresh() {
    report("");
    feed.settle(FOLD_TIMEOUT);
    if (!clock.state().isNormal()) {
      timers.refresh();
    }
  }

  /** Lets time pass up to this cluster time, unless the user has let the clock run meanwhile. */
  void stepTo(long clusterNanos) {
    change(() -> {
      if (clock.state().messagesWait()) {
        clock.runTo(clusterNanos);
      }
    });
  }

  /** Ends {@link #stepTo} now. */
  void endStep() {
    change(() -> {
      if (clock.state().messagesWait()) {
        clock.stop();
      }
    });
  }

  /** Steps from several terminals take turns. */
  Semaphore stepPermit() {
    return stepPermit;
  }

  void reportStep(ClockStepped step) {
    events.report(Event.newBuilder().setClockStepped(step));
    feed.settle(FOLD_TIMEOUT);
  }

  private void change(Runnable action) {
    synchronized (this) {
      if (watchers.isShutdown()) {
        throw new DefiniteFailure(Failure.Code.CANCELLED, "the cluster is shutting down");
      }
      report(""); // a breakpoint that was reached just now
      action.run();
      report("");
    }
    feed.settle(FOLD_TIMEOUT);
  }

  private synchronized void report(String metCondition) {
    ClockState state = clock.state();
    StopCondition wanted = condition;
    String until =
        wanted != null
            ? wanted.text()
            : state.armed().stream()
                .map(ClockControl::word)
                .sorted()
                .collect(Collectors.joining(", "));
    boolean moved = state.version() != reportedVersion;
    if (watchers.isShutdown()
        || (!moved
            && until.equals(reportedUntil)
            && showsBookkeeping == reportedBookkeeping
            && metCondition.isEmpty())) {
      return;
    }
    reportedVersion = state.version();
    reportedUntil = until;
    reportedBookkeeping = showsBookkeeping;

    var change =
        ClockChanged.newBuilder()
            .setRate(state.rate())
            .setNanos(state.realNanos())
            .setClusterNanos(state.clusterNanos())
            .setUntil(until)
            .setShowsBookkeeping(showsBookkeeping);
    if (state.limitNanos() != ClockState.NO_LIMIT) {
      change.setLimitNanos(state.limitNanos());
    }
    BreakpointHit hit = state.hit();
    if (!metCondition.isEmpty()) {
      change
          .setReached(metCondition)
          .setCause(metCondition + " is true (a condition may stop the clock late)");
    } else if (moved && hit != null) {
      change.setReached(word(hit.breakpoint())).setCause(hit.node() + " " + hit.detail());
    }
    events.report(Event.newBuilder().setClockChanged(change));
    if (!state.isNormal() && !surveying) {
      surveying = true;
      watchers.execute(this::surveyTimers);
    }
  }

  /** The breakpoint as the user types it. */
  public static String word(Breakpoint breakpoint) {
    return breakpoint.name().toLowerCase(Locale.ROOT);
  }

  private void watch(StopCondition wanted) {
    try {
      while (wanted.equals(condition)) {
        // A job can change without an event, so each wait is short.
        if (feed.await(wanted.test(), POLL)) {
          stopFor(wanted);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // closed
    }
  }

  private synchronized void stopFor(StopCondition met) {
    if (met.equals(condition)) {
      condition = null;
      clock.stop();
      report(met.text());
    }
  }

  /** While the clock is stopped, timers change only around an event. */
  private void surveyTimers() {
    try {
      long surveyed = -1;
      while (continuesSurvey()) {
        long order = feed.view().order();
        Thread.sleep(POLL.toMillis());
        ClockState state = clock.state();
        if (state.isStopped() ? order != surveyed : !state.isNormal()) {
          surveyed = order;
          timers.refresh();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // closed
    }
  }

  private synchronized boolean continuesSurvey() {
    surveying = !clock.state().isNormal();
    return surveying;
  }

  /** Ends the reports, and leaves the clock as it is. */
  @Override
  public void close() {
    registration.close();
    synchronized (this) {
      condition = null;
      watchers.shutdownNow();
    }
  }
}
