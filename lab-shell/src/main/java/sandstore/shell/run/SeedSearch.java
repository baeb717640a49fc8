// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.error.ErrorText;
import sandstore.wire.text.English;

/**
 * Runs a program with one seed, or with many. It takes over SIGINT, SIGTERM and SIGHUP of this
 * process.
 */
public final class SeedSearch {
  /** A shell reports a signal as this status plus the signal's number. */
  private static final int SIGNALLED = 128;

  private final RunSetup setup;
  private final List<Statement> script;
  private final Consumer<String> report;
  private final CallerEnvironment environment = new CallerEnvironment();
  private final StopSignals signals = new StopSignals();

  /** Starts nothing yet. The script may be empty. */
  public SeedSearch(RunSetup setup, List<Statement> script) throws IOException {
    this.setup = setup;
    this.script = script;
    this.report = setup.report();
  }

  /** Runs the program once, and returns the exit status of {@code lab run}. */
  public int once(long seed) throws IOException, InterruptedException {
    return status(trial(script, seed, false));
  }

  /**
   * Tries {@code count} consecutive seeds, shrinks the script of the first failure, and returns the
   * exit status.
   */
  public int search(long firstSeed, int count) throws IOException, InterruptedException {
    for (int done = 0; done < count; done++) {
      long seed = firstSeed + done;
      report.accept("seed " + seed + " (" + (done + 1) + " of " + count + ")");
      TrialOutcome outcome = trial(script, seed, false);
      if (status(outcome) != 0) {
        if (!signals.first.isDone()
            && outcome.programStatus().orElse(ProgramTrial.CANNOT_START)
                != ProgramTrial.CANNOT_START) {
          shrink(outcome, seed);
        }
        return status(outcome);
      }
    }
    report.accept("no failure with " + English.count(count, "seed"));
    return 0;
  }

  private void shrink(TrialOutcome failure, long seed) throws IOException, InterruptedException {
    ScriptShrinker.Replay replay =
        lines -> Optional.of(trial(lines, seed, true)).filter(outcome -> !signals.first.isDone());
    ScriptShrinker shrinker = new ScriptShrinker(failure, replay, report);
    report.accept("repeating seed " + seed + ", and then removing its faults one by one");
    if (replay.run(script).filter(again -> again.failsLike(failure)).isEmpty()) {
      report.accept(
          "the script was not shrunk"
              + (signals.first.isDone()
                  ? ""
                  : ", because the failure did not repeat; it may depend on timing"));
      return;
    }
    List<Statement> smallest = shrinker.shrink(script);
    if (smallest.stream().noneMatch(shrinker::isFault)) {
      report.accept("it fails without any fault, too");
    }
    report.accept(
        "the smallest script "
            + (signals.first.isDone() ? "so far " : "")
            + "that still fails with seed "
            + seed
            + ":");
    List<String> lines = smallest.stream().map(Statement::source).toList();
    lines.forEach(line -> report.accept("  " + Style.sanitize(line)));
    failure.evidence().ifPresent(folder -> save(lines, folder.resolve("smallest.lab"), seed));
  }

  private void save(List<String> lines, Path file, long seed) {
    try {
      OutputFile.of(file, OutputKind.NONE).write(lines);
      report.accept("to repeat it, use the options --script " + file + " --seed " + seed);
    } catch (IOException | UsageException e) {
      report.accept("the script cannot be saved: " + ErrorText.of(e));
    }
  }

  private TrialOutcome trial(List<Statement> lines, long seed, boolean quiet)
      throws IOException, InterruptedException {
    return new ProgramTrial(setup, environment, signals, quiet).run(lines, seed);
  }

  private int status(TrialOutcome outcome) {
    return signals.first.isDone() ? SIGNALLED + signals.first.join() : outcome.status();
  }
}
