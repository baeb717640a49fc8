// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import sandstore.lab.health.ClockAdvice;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.JobStatus;
import sandstore.lab.reply.Reply;

/**
 * Finds out from the replies whether the jobs of one script or request have succeeded. Thread-safe.
 *
 * <ul>
 *   <li>A command that the stopped clock has made a job must end, and succeed.
 *   <li>A command with {@code &} may be left running. Scripts use it for writes that are meant to
 *       fail, so its failure counts only on request.
 * </ul>
 *
 * @param <T> identifies the line that has started a job
 */
public final class StartedJobs<T> {
  private static final long POLL_MILLIS = 50;

  /** Time for work that needs no message, such as the reply after the last step. */
  private static final long GRACE_NANOS = 1_000_000_000;

  /** A job that has not succeeded. If it still {@code waits} for the clock, its status is 3. */
  public record FailedJob<T>(T line, CommandResult result, boolean waits) {}

  private final boolean withAmpersand;
  private final Map<Integer, T> lines = new TreeMap<>();
  private final Map<Integer, CommandResult> ends = new HashMap<>();
  private final Set<Integer> byClock = new HashSet<>();
  private final Set<Integer> started = new HashSet<>();

  /** Commands with {@code &} count only if {@code withAmpersand} is set. */
  public StartedJobs(boolean withAmpersand) {
    this.withAmpersand = withAmpersand;
  }

  /** Whether the reply reports the start or the end of a job. */
  public static boolean isAboutJob(Reply reply) {
    return (reply instanceof Reply.Note note && note.job().isPresent())
        || (reply instanceof Reply.Result result && result.kind().equals("job"));
  }

  /** Call it with each reply of a line, also after the line has ended. */
  public synchronized void observe(T line, Reply reply) {
    if (reply instanceof Reply.Note note && note.job().isPresent()) {
      JobStatus job = note.job().get();
      started.add(job.number());
      if (job.result().isPresent()) {
        ends.put(job.number(), job.result().get());
        notifyAll();
      } else if (withAmpersand) {
        lines.put(job.number(), line);
      }
    } else if (reply instanceof Reply.Result result) {
      result
          .as(ForegroundWait.BecameJob.class)
          .ifPresent(job -> {
            lines.put(job.number(), line);
            byClock.add(job.number());
            started.add(job.number());
          });
    }
  }

  /**
   * Waits for the jobs that must end, until {@code stalled} has been true for a second. An
   * interrupt ends the wait, and stays set.
   */
  public synchronized void await(BooleanSupplier stalled) {
    long deadline = System.nanoTime() + GRACE_NANOS;
    try {
      while (!ends.keySet().containsAll(byClock) && System.nanoTime() < deadline) {
        wait(POLL_MILLIS);
        if (!stalled.getAsBoolean()) {
          deadline = System.nanoTime() + GRACE_NANOS;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The numbers of the jobs that have not reported their end, oldest first. */
  public synchronized List<Integer> running() {
    return started.stream().filter(job -> !ends.containsKey(job)).sorted().toList();
  }

  /** Waits until this job has reported its end. */
  public synchronized void awaitEnd(int job) throws InterruptedException {
    while (!ends.containsKey(job)) {
      wait();
    }
  }

  /** The oldest job that counts as a failure now. */
  public synchronized Optional<FailedJob<T>> firstFailure() {
    return lines.entrySet().stream()
        .map(job ->
            new FailedJob<>(job.getValue(), result(job.getKey()), !ends.containsKey(job.getKey())))
        .filter(job -> job.result().status() != 0)
        .findFirst();
  }

  private CommandResult result(int job) {
    CommandResult end = ends.get(job);
    if (end != null) {
      return end;
    }
    return !byClock.contains(job)
        ? CommandResult.OK
        : new CommandResult(
            3,
            "job "
                + job
                + " has not ended, because the clock was stopped; it may still take effect",
            ClockAdvice.HOW_TO_CONTINUE);
  }
}
