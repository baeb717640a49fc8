// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.node;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import sandstore.node.journal.JournalContext;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramInput;
import sandstore.ownraft.contract.Transition;
import sandstore.proto.ElectionTimerReset;
import sandstore.proto.Event;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.clock.NamedTimer;
import sandstore.wire.settings.ElectionMode;
import sandstore.wire.settings.Timing;

/**
 * The election timer and the heartbeat timer of a node. One thread uses it, but any thread may call
 * {@link #silentMillis} and {@link #pending}.
 */
final class OwnRaftTimers {
  private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final JournalContext context;
  private final BooleanSupplier suspended;
  private final ClusterClock clock;
  private volatile long dueNanos;
  private long timeoutMillis;
  private volatile long contactNanos;
  private long reportedNanos;

  OwnRaftTimers(JournalContext context, BooleanSupplier suspended) {
    this.suspended = suspended;
    this.context = context;
    clock = context.clock();
    contactNanos = clock.nanos();
    reportedNanos = contactNanos - REPORT_NANOS;
    drawTimeout();
    // The peers need time to connect to a node that has just started, and there is no pre-vote.
    restart(timeoutMillis + context.settings().timing().electionTimeout().toMillis());
  }

  /** The cluster time at which the running timer expires. */
  long dueNanos() {
    return dueNanos;
  }

  /** The running timer, unless its expiry would have no effect. */
  List<NamedTimer> pending(HostedNode node) {
    if (node.leads()) {
      return List.of(new NamedTimer(NamedTimer.Kind.HEARTBEAT, "", dueNanos));
    }
    return waitsForLab() || context.settings().manual()
        ? List.of()
        : List.of(new NamedTimer(NamedTimer.Kind.ELECTION, "", dueNanos));
  }

  private boolean waitsForLab() {
    return suspended.getAsBoolean() || context.settings().elections() == ElectionMode.ON_COMMAND;
  }

  /** Returns the input of an expired timer, and starts that timer again. */
  Optional<ProgramInput> poll(HostedNode node) {
    if (clock.nanos() < dueNanos) {
      return Optional.empty();
    }
    restartFor(node);
    return node.leads()
        ? Optional.of(ProgramInput.HEARTBEAT)
        : waitsForLab() ? Optional.empty() : Optional.of(ProgramInput.TIMEOUT);
  }

  /**
   * As in Figure 2, only an election, a granted vote and the leader's request restart the election
   * timer.
   */
  void after(Transition step) {
    if (step.after().term() != step.before().term()) {
      drawTimeout();
    }
    if (step.won()) {
      restart(0);
    } else if (!step.after().leads()
        && (step.before().leads() || step.vote().isPresent() || step.heardLeader())) {
      restartFor(step.after());
    }
    if (step.heardLeader()) {
      contactNanos = clock.nanos();
      if (contactNanos - reportedNanos >= REPORT_NANOS) {
        reportedNanos = contactNanos;
        context
            .reporter()
            .report(
                Event.newBuilder()
                    .setElectionTimerReset(
                        ElectionTimerReset.newBuilder()
                            .setBy(step.after().leader())
                            .setTerm(step.after().term())
                            .setTimeoutMillis(context.settings().manual() ? 0 : timeoutMillis)));
      }
    }
  }

  /** The time since the last request of a leader. */
  long silentMillis() {
    return TimeUnit.NANOSECONDS.toMillis(clock.nanos() - contactNanos);
  }

  private void drawTimeout() {
    Timing timing = context.settings().timing();
    timeoutMillis =
        ThreadLocalRandom.current()
            .nextLong(
                timing.electionTimeout().toMillis(), timing.longestVoteTimeout().toMillis() + 1);
  }

  private void restartFor(HostedNode node) {
    restart(node.leads() ? context.settings().timing().heartbeat().toMillis() : timeoutMillis);
  }

  private void restart(long millis) {
    dueNanos = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(millis);
  }
}
