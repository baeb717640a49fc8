// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.Transition;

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
    return of(stage, run, OptionalLong.empty());
  }

  /** The same, but it also returns empty if the recovery exceeds an allowance of characters. */
  static Optional<FailedRun> of(RaftStage stage, Simulation run, OptionalLong allowance)
      throws InterruptedException {
    int chosen = run.steps().size();
    if (run.violation().isEmpty()) {
      new ProgressCheck(run, stage, allowance).play();
    }
    return run.violation()
        .map(violation ->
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

  /**
   * Whether this is a crash of the first stage in code that handles entries. It is a mistake of the
   * second stage, which a program with empty entries can reach early.
   */
  boolean belongsToReplication() {
    if (stage != RaftStage.ELECTION || !crashed()) {
      return false;
    }
    Transition step = run.lastStep().transition();
    ProgramMessage message = step.input().message();
    boolean hasEntries = !step.before().log().isEmpty();
    return message == null
        ? hasEntries && step.before().leads()
        : message.type() != ProgramMessage.Type.VOTE
            && (hasEntries || message.position().index() > 0);
  }

  /** Whether new nodes fail by themselves, because the program is not finished. */
  public boolean hasNoFaults() {
    return length() == 0;
  }

  /** What a reader must take in: the chosen steps, and the saved states before them. */
  int length() {
    return chosenSteps + run.start().lines().size();
  }

  /** With those after the end of the faults. */
  public List<Simulation.Played> steps() {
    return run.steps();
  }

  /** The moves that repeat this failure. */
  public RunScript script() {
    return new RunScript(
        stage,
        run.start(),
        run.steps().stream().limit(chosenSteps).map(Simulation.Played::move).toList());
  }
}
