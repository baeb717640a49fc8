// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import sandstore.lab.health.ClockAdvice;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.view.ClockView;
import sandstore.lab.view.ClusterView;

/**
 * Waits for one command until it ends, or until it waits for the stopped clock.
 *
 * <p>A command waits for the clock if its thread is blocked and a new message is held. It can also
 * wait without a message of its own, for a timer or behind another job. So a command that stays
 * blocked counts too. A wrong guess only moves the command to the background.
 */
final class ForegroundWait {
  private static final Duration POLL = Duration.ofMillis(25);
  private static final int POLLS_WITHOUT_MESSAGE = 60;
  private static final int MAX_STOPPED_POLLS = 200;
  private static final int POLLS_BEFORE_SLOW_NOTE = 80;

  private final Jobs jobs;
  private final Supplier<ClusterView> view;
  private final long beginOrder;
  private int stoppedPolls;
  private int blockedPolls;
  private int slowPolls;
  private boolean cancelled;

  /**
   * Any command gives this result if it becomes a job because the clock is stopped. Its own result
   * follows when the job ends.
   *
   * @param running always true
   * @param waitsFor always {@code clock}
   */
  @ResultKind("job")
  record BecameJob(String command, int number, boolean running, String waitsFor) {}

  /** Create it before the command starts. */
  ForegroundWait(Jobs jobs, Supplier<ClusterView> view) {
    this.jobs = jobs;
    this.view = view;
    this.beginOrder = view.get().order();
  }

  /** Runs the command, and passes interrupts on to it. Returns OK if it has become a job. */
  CommandResult run(Job command, CommandSource source) {
    if (Thread.interrupted()) {
      cancel(command);
    }
    command.start();
    while (command.running()) {
      try {
        if (command.await(POLL).isPresent()) {
          break;
        }
        if (waitsForClock(command) && jobs.adopt(command)) {
          source.replies().accept(announcement(command, source.json()));
          return CommandResult.OK;
        }
        ClockView clock = view.get().clock();
        if (clock.isSlow() && ++slowPolls == POLLS_BEFORE_SLOW_NOTE) {
          source
              .replies()
              .accept(
                  new Reply.Note(
                      "this takes longer, because the clock runs at "
                          + ClockView.rateText(clock.rate())
                          + "; a command that ends with & leaves the prompt free"));
        }
      } catch (InterruptedException e) {
        cancel(command);
      }
    }
    if (command.isInterruptPending()) {
      Thread.currentThread().interrupt();
    }
    return command.result().orElseThrow();
  }

  /** While the clock is stopped, lets a new job send its first message, so that a step finds it. */
  void awaitFirstMessage(Job job) {
    try {
      while (view.get().clock().isStopped()) {
        if (job.await(POLL).isPresent() || waitsForClock(job)) {
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void cancel(Job command) {
    cancelled = true;
    command.cancel();
  }

  /** Call it once for each poll. A cancelled command gets the full time to report its outcome. */
  private boolean waitsForClock(Job command) {
    ClusterView now = view.get();
    boolean stopped = now.clock().isStopped();
    stoppedPolls = stopped ? stoppedPolls + 1 : 0;
    blockedPolls = stopped && !cancelled && command.isBlocked() ? blockedPolls + 1 : 0;
    return stoppedPolls >= MAX_STOPPED_POLLS
        || blockedPolls >= POLLS_WITHOUT_MESSAGE
        || (blockedPolls > 1
            && now.heldMessages().held().stream()
                .anyMatch(held -> held.order() > beginOrder && !held.message().getRoutine()));
  }

  private static Reply.Result announcement(Job job, boolean json) {
    return new Reply.Result(
        new BecameJob(job.source(), job.number(), true, "clock"),
        List.of(
            "job " + job.number() + " waits for the stopped clock: " + Style.sanitize(job.source()),
            Style.DIM.of(ClockAdvice.HOW_TO_CONTINUE)),
        json);
  }
}
