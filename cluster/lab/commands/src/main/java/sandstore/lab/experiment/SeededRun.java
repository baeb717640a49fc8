// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sandstore.lab.reply.JsonLines;

/** The run of an experiment with one seed and the trials of its script, as lines to hand in. */
public record SeededRun(Experiment experiment, long seed) {
  private TrialJournal journal(Path home) throws IOException {
    return new TrialJournal(
        home, experiment, new TrialJournal.Header(experiment.trials(), seed, ""));
  }

  /** The finished run in a home; no line if there is none. They do not describe the machine. */
  public List<String> linesIn(Path home) throws IOException {
    List<String> lines = journal(home).finishedLines();
    if (lines.size() > 1) {
      var header = new TrialJournal.Header(experiment.trials(), seed, "");
      lines.set(1, JsonLines.MAPPER.writeValueAsString(header));
    }
    return lines;
  }

  /** The result in these lines, without units; empty unless they have all trials of this run. */
  public Optional<ExperimentResult> read(List<String> lines) throws IOException {
    return journal(Path.of(""))
        .readFinished(lines)
        .map(run -> new ExperimentResult(experiment, Map.of(), run.header(), run.records()))
        .filter(result -> result.header().trials() == experiment.trials() && result.isComplete());
  }
}
