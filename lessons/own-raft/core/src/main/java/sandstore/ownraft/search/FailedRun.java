// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import java.util.List;
import java.util.Optional;

/**
 * A run that breaks a property.
 *
 * @param chosenSteps the number of steps that the search chose. Only a failure of progress has more
 *     steps: they follow the end of the faults
 */
public record FailedRun(RaftStage stage, Simulation run, int chosenSteps) {
  /**
   * Ends the faults of the run, unless it has failed already. Returns empty if the cluster
   * recovers.
   */
  static Optional<FailedRun> of(RaftStage stage, Simulation run) throws InterruptedException {
    int chosen = run.steps().size();
    if (run.violation().isEmpty()) {
      new ProgressCheck(run, stage).play();
    }
    return run.violation()
        .map(
            violation ->
                new FailedRun(
                    stage,
                    run,
                    violation.property() == RaftProperty.PROGRESS ? chosen : run.steps().size()));
  }

  public RaftProperty.Violation violation() {
    return run.violation().orElseThrow();
  }

  public boolean lacksProgress() {
    return violation().property() == RaftProperty.PROGRESS;
  }

  /** Whether the program gave no valid answer in the last step. */
  public boolean crashed() {
    return violation().property() == RaftProperty.CONTRACT;
  }

  /** With those after the end of the faults. */
  public List<Simulation.Played> steps() {
    return run.steps();
  }

  /** The moves that repeat this failure. */
  public RunScript script() {
    return new RunScript(
        stage,
        run.names().size(),
        run.steps().stream().limit(chosenSteps).map(Simulation.Played::move).toList());
  }
}
