// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import sandstore.lab.CommandContext;
import sandstore.lab.chart.ChartUnit;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.text.English;

/**
 * Runs an experiment for a command: it keeps the trials, shows the progress, and replies with the
 * result.
 */
public final class ExperimentSession {
  /**
   * The homes of the labs in this process that run an experiment. Two at once would disturb each
   * other.
   */
  private static final Set<Path> RUNNING = ConcurrentHashMap.newKeySet();

  private final CommandContext context;
  private final Experiment experiment;
  private final Map<String, ChartUnit> units;
  private final ResultFiles files;
  private final String typedName;
  private int failuresOfClusters;

  /**
   * Checks the script and the files.
   *
   * @param typedName by which {@code experiment show} finds it; empty if it does not
   */
  public ExperimentSession(
      CommandContext context, Experiment experiment, ResultFiles files, String typedName)
      throws IOException {
    this.context = context;
    this.experiment = experiment;
    this.files = files;
    this.typedName = typedName;
    units = ExperimentCheck.run(experiment, context.lab());
    files.check(context, experiment.name(), false);
  }

  /** The unit of each measure, in the order of the script. */
  public Map<String, ChartUnit> units() {
    return units;
  }

  /** The trials of the last {@link #run} that have failed, although each part has worked. */
  public int failuresOfClusters() {
    return failuresOfClusters;
  }

  private Path home() {
    return context.lab().lifecycle().home().root();
  }

  void showLast() throws IOException {
    TrialJournal.Stored last =
        TrialJournal.latest(home(), experiment)
            .orElseThrow(() ->
                new UsageException(
                    "this script has not run in this home, or its lines have changed since",
                    "experiment run " + typedName));
    report(new ExperimentResult(experiment, units, last.header(), last.records()));
  }

  /** Replies with the result of an earlier run. */
  public void show(ExperimentResult earlier) throws IOException {
    report(new ExperimentResult(experiment, units, earlier.header(), earlier.trials()));
  }

  /**
   * Runs the trials that an unfinished run has left, or else all.
   *
   * @param trials of each variant; null for the number in the script
   * @param again whether to discard an unfinished run
   */
  public ExperimentResult run(@Nullable Integer trials, long seed, boolean again)
      throws IOException {
    if (trials != null && trials > Experiment.MAX_TRIALS) {
      throw new UsageException("a variant has at most " + Experiment.MAX_TRIALS + " trials");
    }
    files.check(context, experiment.name(), true);
    if (!RUNNING.add(context.lab().home())) {
      throw new UsageException(
          "another experiment runs, and the two would disturb each other", "jobs lists it");
    }
    try {
      var header =
          new TrialJournal.Header(
              trials == null ? experiment.trials() : trials, seed, MachineText.describe());
      TrialJournal journal = new TrialJournal(home(), experiment, header);
      List<TrialRecord> earlier = again ? List.of() : journal.unfinishedTrials();
      journal.begin(earlier);
      return runTrials(journal, new ExperimentResult(experiment, units, header, earlier));
    } finally {
      RUNNING.remove(context.lab().home());
    }
  }

  private ExperimentResult runTrials(TrialJournal journal, ExperimentResult earlier)
      throws IOException {
    if (!earlier.trials().isEmpty()) {
      context.note(
          "continuing after %s of %s trials; --again would discard them"
              .formatted(earlier.trials().size(), earlier.planned()));
    }
    ExperimentRun run =
        new ExperimentRun(
            context.lab().settings(), earlier, new RunProgress(context, journal, earlier));
    Optional<CommandResult> failure = Optional.empty();
    try {
      failure = run.toEnd();
    } catch (InterruptedException e) {
      stopped(run.result());
    }
    failuresOfClusters = run.failuresOfClusters();
    if (failure.isPresent()) {
      journal.discard();
      context.propagateFailure(
          new CommandResult(
              1, "no trial has succeeded: " + failure.get().message(), failure.get().hint()));
    }
    journal.finish();
    report(run.result());
    return run.result();
  }

  private void stopped(ExperimentResult result) throws IOException {
    var _ = Thread.interrupted(); // the files must still be written
    if (!result.trials().isEmpty()) {
      report(result);
    }
    context.propagateFailure(
        CommandResult.stopped(
            "%s after %s of %s trials"
                .formatted(CommandResult.INTERRUPTED, result.trials().size(), result.planned()),
            1,
            "the same line continues the run"));
  }

  private void report(ExperimentResult result) throws IOException {
    files.write(result);
    List<String> text =
        new ArrayList<>(
            context.isInLesson()
                ? ResultText.besideChart(result)
                : ResultText.lines(result, context.lab().columns()));
    if (!files.isEmpty()) {
      text.add(Style.DIM.of("wrote " + Style.sanitize(English.and(files.paths()))));
    } else if (!context.isInLesson() && !typedName.isEmpty()) {
      text.add(
          Style.DIM.of(
              "to save it: experiment show " + typedName + " --html FILE, or --csv, or --svg"));
    }
    context.result(ResultFields.of(result, files.paths()), text);
  }
}
