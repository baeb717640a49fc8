// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.node;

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
import sandstore.wire.settings.ElectionMode;

/**
 * The election timer and the heartbeat timer of a node. One thread uses it, but any thread may call
 * {@link #silentMillis}.
 */
final class OwnRaftTimers {
  private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final JournalContext context;
  private final BooleanSupplier suspended;
  private long dueNanos;
  private long timeoutMillis;
  private volatile long contactNanos = System.nanoTime();
  private long reportedNanos = contactNanos - REPORT_NANOS;

  OwnRaftTimers(JournalContext context, BooleanSupplier suspended) {
    this.suspended = suspended;
    this.context = context;
    drawTimeout();
    // The peers need time to connect to a node that has just started, and there is no pre-vote.
    restart(timeoutMillis + context.settings().electionTimeout().toMillis());
  }

  /** Not above 0 if a timer has expired. */
  long remainingNanos() {
    return dueNanos - System.nanoTime();
  }

  /** Returns the input of an expired timer, and starts that timer again. */
  Optional<ProgramInput> poll(HostedNode node) {
    if (remainingNanos() > 0) {
      return Optional.empty();
    }
    restartFor(node);
    boolean waitsForLab =
        suspended.getAsBoolean() || context.settings().elections() == ElectionMode.ON_COMMAND;
    return node.leads()
        ? Optional.of(ProgramInput.HEARTBEAT)
        : waitsForLab ? Optional.empty() : Optional.of(ProgramInput.TIMEOUT);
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
      contactNanos = System.nanoTime();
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
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - contactNanos);
  }

  private void drawTimeout() {
    long shortest = context.settings().electionTimeout().toMillis();
    timeoutMillis = ThreadLocalRandom.current().nextLong(shortest, 2 * shortest);
  }

  private void restartFor(HostedNode node) {
    restart(node.leads() ? context.settings().heartbeat().toMillis() : timeoutMillis);
  }

  private void restart(long millis) {
    dueNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
  }
}
