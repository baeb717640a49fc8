// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sandstore.lab.chart.ChartUnit;
import sandstore.lab.reply.JsonLines;
import sandstore.wire.text.English;

/**
 * The run of an experiment with one seed and the trials of its script, as lines to hand in.
 *
 * @param units of each measure, from {@link ExperimentSession#units}
 */
public record SeededRun(Experiment experiment, Map<String, ChartUnit> units, long seed) {
  private TrialJournal journal(Path home) throws IOException {
    return new TrialJournal(
        home, experiment, new TrialJournal.Header(experiment.trials(), seed, ""));
  }

  /**
   * The finished run in a home, or else that of an earlier script; no line if there is none. They
   * do not describe the machine.
   */
  public List<String> linesIn(Path home) throws IOException {
    List<String> lines = journal(home).finishedLines();
    Optional<TrialJournal.Stored> run = TrialJournal.readFinished(lines, seed);
    if (run.isPresent()) {
      var header = new TrialJournal.Header(run.get().header().trials(), seed, "");
      lines.set(1, JsonLines.MAPPER.writeValueAsString(header));
    }
    return lines;
  }

  /** Whether a script runs the same trials. Its title and its comments may differ. */
  boolean isRunOf(Experiment other, int trials) {
    return trials == experiment.trials()
        && TrialJournal.commandsOf(other).equals(TrialJournal.commandsOf(experiment));
  }

  /** The result in these lines; empty unless they have all trials of this run. */
  public Optional<ExperimentResult> read(List<String> lines) throws IOException {
    boolean own = journal(Path.of("")).hasWritten(lines);
    return TrialJournal.readFinished(lines, seed)
        .filter(run -> own && run.header().trials() == experiment.trials())
        .map(run -> new ExperimentResult(experiment, units, run.header(), run.records()))
        .filter(ExperimentResult::isComplete);
  }

  /** How the script has changed since the finished run in these lines; empty if it has not. */
  public Optional<String> changeSince(List<String> lines) throws IOException {
    boolean own = journal(Path.of("")).hasWritten(lines);
    return TrialJournal.readFinished(lines, seed)
        .filter(run -> !own && !run.records().isEmpty())
        .map(run ->
            run.header().trials() == experiment.trials()
                ? "the commands of the script have changed since"
                : "it had %s of each variant, and the script now has %s"
                    .formatted(English.count(run.header().trials(), "trial"), experiment.trials()));
  }

  /** The charts of a result, as an element of SVG. */
  public static String chartOf(ExperimentResult result) {
    return ResultSvg.of(result);
  }
}
