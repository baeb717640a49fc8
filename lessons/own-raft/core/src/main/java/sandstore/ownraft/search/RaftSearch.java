// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import sandstore.ownraft.contract.ProgramException;
import sandstore.ownraft.paper.PaperDifference;

/**
 * Searches for a run that breaks a program, shrinks that run, and confirms it in a new process. The
 * same seed gives the same verdict.
 */
public final class RaftSearch implements AutoCloseable {
  /** After a longer failure, the search continues for a shorter one. */
  private static final int SHORT_ENOUGH = 30;

  private static final int MAX_FAILURES = 6;

  private final ProgramLauncher launcher;
  private final CachedProgram program;

  /** Starts the program when it is first needed, after each crash, and to confirm a failure. */
  public RaftSearch(ProgramLauncher launcher) {
    this.launcher = launcher;
    program = new CachedProgram(launcher);
  }

  /** A broken rule of Figure 2, with a step that shows it. */
  public record Warning(PaperDifference difference, Simulation.Played step) {}

  /**
   * The result for one stage.
   *
   * @param steps of all runs and side branches, without those of shrinking
   * @param warnings one for each rule that any step has broken
   */
  public record Outcome(
      int runs, long steps, Optional<FailedRun> failure, List<Warning> warnings) {}

  /**
   * Searches one stage. The directed scenarios always run.
   *
   * @param budget the number of steps after which no further seeded run begins
   * @param progress gets the number of steps after each run
   * @throws ProgramException if the program does not start, is too slow, or has hidden state
   */
  public Outcome search(RaftStage stage, long budget, long seed, LongConsumer progress)
      throws IOException, InterruptedException {
    List<FailedRun> failures = new ArrayList<>();
    int runs = 0;
    for (int nodes = 3; nodes <= 5 && failures.isEmpty(); nodes++, runs++) {
      shrink(new RunScript(stage, nodes, List.of()).play(program)).ifPresent(failures::add);
    }
    StageSearch search = new StageSearch(program, stage, seed);
    long steps = 0;
    for (; (search.hasScenarios() || steps < budget) && !isEnough(failures); runs++) {
      long before = program.steps();
      Optional<FailedRun> failure = search.playRun();
      steps += program.steps() - before;
      progress.accept(steps);
      shrink(failure).ifPresent(failures::add);
    }
    return new Outcome(
        runs,
        steps,
        confirm(failures.stream().min(Comparator.comparingInt(FailedRun::chosenSteps))),
        search.warnings());
  }

  private static boolean isEnough(List<FailedRun> failures) {
    return failures.size() >= MAX_FAILURES
        || failures.stream()
            .anyMatch(failure -> failure.crashed() || failure.chosenSteps() <= SHORT_ENOUGH);
  }

  /**
   * Plays a saved run. If it fails, it is shrunk and confirmed like a failure of {@link #search}.
   */
  public Optional<FailedRun> replay(RunScript script) throws IOException, InterruptedException {
    return confirm(shrink(script.play(program)));
  }

  private Optional<FailedRun> shrink(Optional<FailedRun> found) throws InterruptedException {
    if (found.isEmpty()) {
      return found;
    }
    FailedRun failure = found.get();
    if (!program.answersAnything()) {
      throw ProgramException.ofWholeProgram(
          failure.violation().facts(), failure.run().crashDetails());
    }
    return Optional.of(RunShrinker.shrink(failure, program::hasTimeForCrashes));
  }

  private Optional<FailedRun> confirm(Optional<FailedRun> failure)
      throws IOException, InterruptedException {
    return failure.isPresent()
        ? Optional.of(HiddenState.confirm(failure.get(), launcher))
        : failure;
  }

  /** Ends the program. */
  @Override
  public void close() {
    program.close();
  }
}
