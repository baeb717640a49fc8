package sandstore.shell;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import sandstore.lab.StartedJobs;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.JobStatus;
import sandstore.lab.reply.Reply;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.LinePlayer;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.TextFile;
import sandstore.lab.text.TextLines;
import sandstore.shell.reply.ReplyPrinter;
import sandstore.shell.reply.ScriptPosition;

/**
 * Runs commands one after another, without a user. It reports each failure with the file and line
 * of the command.
 */
final class Script {
  private final BiFunction<String, Consumer<Reply>, CommandResult> lab;
  private final ReplyPrinter printer;
  private final boolean keepGoing;
  private final StartedJobs<ScriptPosition> jobs = new StartedJobs<>(false);
  private int status;
  private int commands;
  private boolean over;

  /** The thread that runs a command now. */
  private @Nullable Thread running;

  private boolean stopped;

  /**
   * @param lab runs a line that holds one command
   * @param keepGoing go on after a command that did not succeed
   */
  Script(
      BiFunction<String, Consumer<Reply>, CommandResult> lab,
      ReplyPrinter printer,
      boolean keepGoing) {
    this.lab = lab;
    this.printer = printer;
    this.keepGoing = keepGoing;
  }

  /** Runs lines as they arrive. After the end it reads no line, because a pipe may stay open. */
  Script run(TextLines from) throws IOException {
    for (String line = from.next(); line != null; line = over ? null : from.next()) {
      run(line, from.name(), from.number(), false);
    }
    return this;
  }

  /** Runs the commands of a file. If one cannot be parsed, none runs. */
  Script run(TextFile file) {
    return run(file.text(), file.name(), 1, false);
  }

  /** Runs the commands of {@code -c}. If one cannot be parsed, none runs. */
  Script run(String text) {
    return run(text, "", 1, true);
  }

  private Script run(String text, String file, int firstLine, boolean fromOption) {
    try {
      List<Statement> statements = CommandLineParser.parse(text);
      boolean alone = fromOption && statements.size() == 1;
      List<Statement> beforeExit =
          statements.stream().takeWhile(statement -> !statement.runs("exit", "quit")).toList();
      LinePlayer<Statement> player =
          statement -> {
            beginCommand();
            try {
              CommandResult result = run(statement, file, firstLine - 1 + statement.line(), alone);
              return keepGoing ? CommandResult.OK : result;
            } finally {
              endCommand();
            }
          };
      over = player.play(beforeExit).isPresent() || beforeExit.size() < statements.size();
    } catch (InterruptedException e) {
      over = true; // the stopped command has reported its outcome
    } catch (UsageException e) {
      CommandResult outcome = new CommandResult(2, String.valueOf(e.getMessage()), e.hint());
      boolean alone = fromOption && text.lines().count() < 2;
      end(outcome, new ScriptPosition(file, firstLine - 1 + e.line(), 0, e.typed()), alone);
      over = !keepGoing;
    }
    return this;
  }

  private synchronized void beginCommand() throws InterruptedException {
    if (stopped) {
      throw new InterruptedException();
    }
    running = Thread.currentThread();
  }

  private synchronized void endCommand() {
    running = null;
    notifyAll();
  }

  /**
   * Interrupts the running command as Ctrl-C does at the prompt, and cancels the script's jobs.
   * Returns when they have reported their outcomes. No further command runs. Any thread may call
   * it.
   */
  void stop() {
    try {
      interruptCommand();
      for (int job : jobs.running()) {
        if (lab.apply("cancel " + job, reply -> {}).status() == 0) {
          jobs.awaitEnd(job);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (StandardOutput.OutputLostException e) {
      // The terminal is gone, and the end of the session stops the remaining jobs.
    }
  }

  private synchronized void interruptCommand() throws InterruptedException {
    stopped = true;
    if (running != null) {
      running.interrupt();
    }
    while (running != null) {
      wait();
    }
  }

  private CommandResult run(Statement statement, String file, int line, boolean alone) {
    commands++;
    ScriptPosition position = new ScriptPosition(file, line, commands, statement.source());
    Consumer<Reply> replies =
        reply -> {
          printer.accept(alone ? reply : located(reply, position));
          ambiguityOfJob(reply, statement).ifPresent(printer);
          jobs.observe(position, reply);
        };
    CommandResult result = statement.withAmbiguityHint(lab.apply(statement.source(), replies));
    end(result, position, alone);
    return result;
  }

  /** The lab gets the statement in its plain form, so it cannot give this hint. */
  private static Optional<Reply> ambiguityOfJob(Reply reply, Statement statement) {
    return reply instanceof Reply.Note note && !statement.ambiguity().isEmpty()
        ? note.job()
            .flatMap(JobStatus::result)
            .filter(end -> end.status() == 2)
            .map(end -> new Reply.Note("  " + statement.ambiguity()))
        : Optional.empty();
  }

  /**
   * Lets the jobs of a stopped clock decide the status, if no line has failed; see {@link
   * StartedJobs#await}.
   */
  Script awaitJobs(BooleanSupplier stalled) {
    if (status == 0) {
      jobs.await(stalled);
      jobs.firstFailure().ifPresent(job -> end(job.result(), job.line(), false));
    }
    return this;
  }

  /** A job can fail long after the line that started it, so its report names that line. */
  private static Reply located(Reply reply, ScriptPosition position) {
    return reply instanceof Reply.Note note && note.jobFailed()
        ? new Reply.Note(note.text() + " (" + position.words() + ")", note.job())
        : position.in(reply);
  }

  /**
   * @param alone there is only one command, so its position is not printed
   */
  private void end(CommandResult outcome, ScriptPosition position, boolean alone) {
    if (alone) {
      printer.ended(outcome);
    } else {
      printer.ended(outcome, position);
    }
    status = status == 0 ? outcome.status() : status;
  }

  /** The exit status of the first failure; 0 if there was none. */
  int status() {
    return status;
  }

  /** How many commands were run. */
  int commands() {
    return commands;
  }
}
