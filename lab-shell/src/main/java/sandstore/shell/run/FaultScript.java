// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.run;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import sandstore.lab.StartedJobs;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lab.serve.testing.TemporaryLab;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.Statement;
import sandstore.wire.transport.DaemonThreads;

/**
 * Plays the script of {@code lab run}. Its lines before the first {@code wait} prepare the cluster.
 * The others run beside the program. The first failed line ends the script.
 *
 * <p>The verdict must not depend on whether the program or the script is faster. So after the
 * program has ended, an {@code expect} runs to its end, a {@code wait} is checked once more, and
 * all other lines together get a few seconds.
 */
final class FaultScript {
  private static final Duration TIME_AFTER_PROGRAM = Duration.ofSeconds(5);
  private static final ThreadFactory THREADS = new DaemonThreads("fault-script");

  record FailedLine(Statement statement, int status) {}

  private final TemporaryLab lab;
  private final String name;
  private final Consumer<String> report;
  private final Queue<Statement> left;
  private final CompletableFuture<Boolean> programEnded = new CompletableFuture<>();
  private final CompletableFuture<Boolean> timeIsUp = new CompletableFuture<>();
  private final CompletableFuture<?> signalled;
  private final Thread player = THREADS.newThread(this::playRest);
  private final StartedJobs<Statement> jobs = new StartedJobs<>(true);
  private Optional<FailedLine> failure = Optional.empty();
  private volatile boolean finished;

  /** The script ends at once when {@code signalled} completes. */
  FaultScript(
      TemporaryLab lab,
      String name,
      List<Statement> lines,
      Consumer<String> report,
      CompletableFuture<?> signalled) {
    this.lab = lab;
    this.name = name;
    this.left = new ArrayDeque<>(lines);
    this.report = report;
    this.signalled = signalled;
  }

  /**
   * Checks all lines, and starts the cluster: by the first line if that is {@code up}, or else
   * three Raft nodes. Returns whether that has succeeded.
   */
  boolean startCluster() {
    if (!left.stream()
        .allMatch(
            line -> succeeded(line, lab.lab().findError(line.source()).orElse(CommandResult.OK)))) {
      return false;
    }
    Statement up =
        !left.isEmpty() && left.element().name().equals("up")
            ? left.remove()
            : CommandLineParser.parse("up raft").get(0);
    return runUntil(signalled, up.source(), reply -> {})
        .filter(result -> succeeded(up, result))
        .isPresent();
  }

  /** Plays the lines before the first {@code wait}. Returns whether they have succeeded. */
  boolean prepare() {
    while (!left.isEmpty() && !left.element().name().equals("wait")) {
      if (!play(left.remove())) {
        return false;
      }
    }
    return !signalled.isDone();
  }

  void startRest() {
    player.start();
  }

  private void playRest() {
    boolean announced = false;
    while (!left.isEmpty()) {
      Statement line = left.remove();
      if (programEnded.isDone() && !announced && !isCondition(line)) {
        announced = true;
        report.accept("the command had ended before " + place(line));
      }
      if (!play(line)) {
        Statement next = failure.isPresent() ? left.peek() : line;
        if (next != null) {
          report.accept(
              "the script was not played from "
                  + place(next)
                  + " on"
                  + (failure.isEmpty() && line.name().equals("wait")
                      ? "; this was still open: " + Style.sanitize(line.source())
                      : ""));
        }
        return;
      }
    }
  }

  private static boolean isCondition(Statement line) {
    return line.name().equals("wait") || line.name().equals("expect");
  }

  /** Returns false if the line has failed, or was not finished. */
  private boolean play(Statement line) {
    Consumer<Reply> replies =
        reply -> {
          print(reply);
          jobs.observe(line, reply);
        };
    Optional<CommandResult> result =
        switch (line.name()) {
          case "expect" -> runUntil(signalled, line.source(), replies);
          case "wait" -> runUntil(programEnded, line.source(), replies).or(() -> checkOnce(line));
          default -> runUntil(timeIsUp, line.source(), replies);
        };
    return result.filter(ended -> succeeded(line, ended)).isPresent();
  }

  /**
   * A condition that is not true is no failure here, but a wrong condition is. The leader's counts
   * need a moment to include the last request.
   */
  private Optional<CommandResult> checkOnce(Statement wait) {
    String condition = wait.inForeground().source().replaceFirst(" within \\S+$", "");
    return runUntil(signalled, condition + " within 3s", this::print)
        .filter(result -> result.status() != 1);
  }

  /** Empty if the limit or a signal comes before the result. The line is then interrupted. */
  private Optional<CommandResult> runUntil(
      CompletableFuture<?> limit, String line, Consumer<Reply> replies) {
    if (limit.isDone() || signalled.isDone()) {
      return Optional.empty();
    }
    ExecutorService thread = Executors.newSingleThreadExecutor(THREADS);
    try {
      CompletableFuture<CommandResult> result =
          CompletableFuture.supplyAsync(() -> lab.run(line, replies), thread);
      CompletableFuture.anyOf(result, limit, signalled).join();
      return result.isDone() ? Optional.of(result.join()) : Optional.empty();
    } finally {
      thread.shutdownNow();
      Uninterruptibles.awaitTerminationUninterruptibly(thread);
    }
  }

  private boolean succeeded(Statement line, CommandResult result) {
    if (result.status() != 0) {
      failure = Optional.of(new FailedLine(line, result.status()));
      report.accept(
          place(line)
              + ": "
              + result.message()
              + (player.getState() == Thread.State.NEW ? "; the command was not started" : ""));
      if (!result.hint().isEmpty()) {
        report.accept("  " + result.hint());
      }
    }
    return result.status() == 0;
  }

  /**
   * Call it when the program has ended, or will not start. Returns the failed line, which may be a
   * background job.
   */
  Optional<FailedLine> finish() {
    programEnded.complete(true);
    var unused =
        timeIsUp.completeOnTimeout(true, TIME_AFTER_PROGRAM.toMillis(), TimeUnit.MILLISECONDS);
    Uninterruptibles.joinUninterruptibly(player);
    jobs.await(() -> timeIsUp.isDone() || signalled.isDone());
    finished = true;
    return failure.or(
        () -> jobs.firstFailure().map(job -> new FailedLine(job.line(), job.result().status())));
  }

  private void print(Reply reply) {
    if (reply instanceof Reply.Result result) {
      result.text().forEach(report);
    } else if (reply instanceof Reply.Note note && !finished) {
      report.accept(note.text());
    }
  }

  private String place(Statement line) {
    return name.isEmpty() ? line.source() : name + ":" + line.line();
  }
}
