// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.run;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import sandstore.lab.StartedJobs;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lab.serve.testing.TemporaryLab;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.LinePlayer;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.Word;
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

  /** The result of a line that a limit or a signal has ended. */
  private static final CommandResult UNFINISHED = new CommandResult(3, "not finished", "");

  record FailedLine(Statement statement, int status) {}

  private final TemporaryLab lab;
  private final String name;
  private final Consumer<String> report;
  private List<Statement> left;
  private final CompletableFuture<Boolean> programEnded = new CompletableFuture<>();
  private final CompletableFuture<Boolean> timeIsUp = new CompletableFuture<>();
  private final CompletableFuture<?> signalled;
  private final Thread player = new DaemonThreads("fault-script").newThread(this::playRest);
  private final StartedJobs<Statement> jobs = new StartedJobs<>(true);
  private Optional<FailedLine> failure = Optional.empty();
  private boolean announced;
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
    this.left = lines;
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
    boolean ownUp = !left.isEmpty() && left.get(0).runs("up");
    List<Statement> up = ownUp ? take(1) : CommandLineParser.parse("up raft");
    return play(up, line -> reported(line, runUntil(signalled, line.source(), reply -> {})))
        .isEmpty();
  }

  private List<Statement> take(int count) {
    List<Statement> first = left.subList(0, count);
    left = left.subList(count, left.size());
    return first;
  }

  /** Plays the lines before the first {@code wait}. Returns whether they have succeeded. */
  boolean prepare() {
    int beforeWait = (int) left.stream().takeWhile(line -> !line.runs("wait")).count();
    return play(take(beforeWait), this::run).isEmpty() && !signalled.isDone();
  }

  void startRest() {
    player.start();
  }

  private void playRest() {
    LinePlayer.Stop<Statement> stop = play(left, this::run).orElse(null);
    int next = stop == null ? left.size() : stop.index() + (failure.isPresent() ? 1 : 0);
    if (next < left.size()) {
      Statement line = left.get(next);
      report.accept(
          "the script was not played from "
              + place(line)
              + " on"
              + (failure.isEmpty() && line.runs("wait")
                  ? "; this was still open: " + Style.sanitize(line.source())
                  : ""));
    }
  }

  /**
   * Limits and signals end these lines, so an interrupt means only that the first is unfinished.
   */
  private static Optional<LinePlayer.Stop<Statement>> play(
      List<Statement> lines, LinePlayer<Statement> player) {
    try {
      return player.play(lines);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of(new LinePlayer.Stop<>(lines.get(0), 0, UNFINISHED));
    }
  }

  private CommandResult run(Statement line) throws InterruptedException {
    if (programEnded.isDone() && !announced && !line.runs("wait", "expect")) {
      announced = true;
      report.accept("the command had ended before " + place(line));
    }
    Consumer<Reply> replies =
        reply -> {
          print(reply);
          jobs.observe(line, reply);
        };
    CompletableFuture<?> limit =
        line.runs("expect") ? signalled : line.runs("wait") ? programEnded : timeIsUp;
    Optional<CommandResult> result = runUntil(limit, line.source(), replies);
    return reported(line, result.isEmpty() && line.runs("wait") ? checkOnce(line) : result);
  }

  private CommandResult reported(Statement line, Optional<CommandResult> result) {
    result.ifPresent(ended -> succeeded(line, ended));
    return result.orElse(UNFINISHED);
  }

  /**
   * A condition that is not true is no failure here, but a wrong condition is. The leader's counts
   * need a moment to include the last request.
   */
  private Optional<CommandResult> checkOnce(Statement wait) throws InterruptedException {
    List<Word> words = wait.words();
    boolean limited = words.size() > 2 && words.get(words.size() - 2).typed().equals("within");
    String condition =
        wait.inForeground().with(words.subList(0, words.size() - (limited ? 2 : 0))).source();
    return runUntil(signalled, condition + " within 3s", this::print)
        .filter(result -> result.status() != 1);
  }

  /** Empty if the limit or a signal comes before the result. The line is then interrupted. */
  private Optional<CommandResult> runUntil(
      CompletableFuture<?> limit, String line, Consumer<Reply> replies)
      throws InterruptedException {
    CompletableFuture<?> end = CompletableFuture.anyOf(limit, signalled);
    return end.isDone() ? Optional.empty() : LinePlayer.runUntil(end, () -> lab.run(line, replies));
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
