// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.script;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import sandstore.lab.CommandContext;
import sandstore.lab.health.ClockAdvice;
import sandstore.lab.reply.CommandResult;
import sandstore.wire.clock.ClusterClock;

/**
 * How long {@code wait} and {@code expect} wait.
 *
 * @param clusterTime the limit on the cluster's clock
 * @param whileStopped the real time after which a wait in the foreground gives up on a stopped
 *     clock
 */
record WaitLimit(Duration clusterTime, Duration whileStopped) {
  /** Time for work that needs no message, such as an fsync. */
  private static final Duration DEFAULT_WHILE_STOPPED = Duration.ofSeconds(5);

  private static final long POLL_NANOS = 200_000_000;
  private static final long NOTE_AFTER_NANOS = 1_000_000_000;

  /** Waits for at most this real time, and returns whether the wait is over. */
  interface Attempt {
    boolean await(Duration realTime) throws InterruptedException;
  }

  static WaitLimit typed(Duration limit) {
    return new WaitLimit(limit, limit);
  }

  static WaitLimit byDefault(Duration limit) {
    return new WaitLimit(limit, DEFAULT_WHILE_STOPPED);
  }

  /** Returns whether an attempt has succeeded in time. */
  boolean await(CommandContext context, Attempt attempt) throws InterruptedException {
    ClusterClock clock = context.clock();
    long deadline = clock.after(TimeUnit.NANOSECONDS.convert(clusterTime));
    long lastRunning = System.nanoTime();
    boolean noted = false;
    while (clock.isControllable()
        && clock.nanos() < deadline
        && context.lab().cluster().isPresent()) {
      if (attempt.await(Duration.ofNanos(Math.min(POLL_NANOS, clock.realWaitNanos(deadline))))) {
        return true;
      }
      long stoppedNanos = System.nanoTime() - lastRunning;
      if (context.waitsForClock() || !clock.state().messagesWait()) {
        lastRunning = System.nanoTime();
      } else if (Duration.ofNanos(stoppedNanos).compareTo(whileStopped) >= 0) {
        return false;
      } else if (stoppedNanos >= NOTE_AFTER_NANOS && !noted) {
        noted = true;
        context.note("the clock is stopped, so this wait may not succeed; Ctrl-C ends it");
      }
    }
    return attempt.await(Duration.ofNanos(Math.max(0, deadline - clock.nanos())));
  }

  /** Ends a wait that has failed. It names the clock if that is stopped. */
  static void fail(CommandContext context, String message) {
    context.propagateFailure(
        context.clock().state().messagesWait()
            ? new CommandResult(1, message + "; the clock is stopped", ClockAdvice.HOW_TO_CONTINUE)
            : new CommandResult(1, message, ""));
  }
}
