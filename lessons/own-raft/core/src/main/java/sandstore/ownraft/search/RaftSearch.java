// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import sandstore.ownraft.paper.PaperDifference;
import sandstore.wire.part.ProgramException;

/**
 * Searches for a run that breaks a program, shrinks that run, and confirms it in a new process. The
 * same seed gives the same verdict.
 */
public final class RaftSearch implements AutoCloseable {
  /** After a longer failure, the search continues for a shorter one. */
  private static final int SHORT_ENOUGH = 30;

  private static final int MAX_FAILURES = 6;

  /** A shorter search leaves out each {@link LargeRun}, which alone would exceed its budget. */
  private static final int BUDGET_FOR_LARGE_RUNS = 1_000;

  /** The seeded runs leave one step of so many for the large runs. */
  private static final int SHARE_OF_LARGE_RUNS = 7;

  private final RaftProgramFactory launcher;
  private final CachedProgram program;

  /** A failure that the first stage has found for the second. */
  private Optional<FailedRun> postponed = Optional.empty();

  /** Null until the program has copied a long log. */
  private @Nullable ProgramTraits traitsWithBatch;

  /** Starts the program when it is first needed, after each crash, and to confirm a failure. */
  public RaftSearch(RaftProgramFactory launcher) {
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
   * @param budget about the number of steps to take; a step with a long log counts as several
   * @param progress gets the used part of the budget after each run
   * @throws ProgramException if the program does not start, is too slow, or has hidden state
   */
  public Outcome search(RaftStage stage, long budget, long seed, LongConsumer progress)
      throws IOException, InterruptedException {
    List<FailedRun> failures = new ArrayList<>();
    program.forgetCrashTime();
    int runs = 0;
    for (int nodes = 3; nodes <= 5 && failures.isEmpty(); nodes++, runs++) {
      shrink(new RunScript(stage, RunStart.empty(nodes), List.of()).play(program))
          .ifPresent(failures::add);
    }
    if (postponed.isPresent() && failures.isEmpty() && stage.includes(RaftStage.REPLICATION)) {
      RunScript script = postponed.get().script();
      shrink(new RunScript(stage, script.start(), script.moves()).play(program))
          .ifPresent(failures::add);
    }
    if (isEnough(failures)) {
      return new Outcome(runs, 0, confirmShortest(failures), List.of());
    }
    StageSearch search = new StageSearch(program, stage, traits(stage, budget), seed);
    boolean large = budget >= BUDGET_FOR_LARGE_RUNS;
    long seededBudget = large ? budget - budget / SHARE_OF_LARGE_RUNS : budget;
    long steps = 0;
    for (long work = 0; !isEnough(failures); runs++) {
      boolean seeded = search.continuesAfter(work, seededBudget);
      // A large run is hard to read, so it comes last.
      if (!seeded && (!failures.isEmpty() || !large || !search.hasLargeRun())) {
        break;
      }
      long stepsBefore = program.steps();
      long workBefore = program.work();
      Optional<FailedRun> failure = seeded ? search.playRun() : search.playLargeRun();
      steps += program.steps() - stepsBefore;
      if (seeded) {
        work += program.work() - workBefore;
        progress.accept(work % Math.max(1, seededBudget));
      }
      if (failure.filter(FailedRun::belongsToReplication).isEmpty()) {
        shrink(failure).ifPresent(failures::add);
      } else {
        postponed = postponed.or(() -> failure);
        if (!program.hasTimeForCrashes()) {
          break;
        }
      }
    }
    return new Outcome(runs, steps, confirmShortest(failures), search.warnings());
  }

  /**
   * Measures the messages and bytes for each write. Empty if the program does not commit writes.
   *
   * @throws ProgramException as {@link #search} does
   */
  public Optional<WriteTraffic> traffic() throws InterruptedException {
    return WriteTraffic.of(program);
  }

  private ProgramTraits traits(RaftStage stage, long budget) throws InterruptedException {
    if (traitsWithBatch != null) {
      return traitsWithBatch;
    }
    ProgramTraits traits = ProgramTraits.of(program, stage);
    if (budget == 0 || !traits.restarts() || !stage.includes(RaftStage.REPLICATION)) {
      return traits;
    }
    traitsWithBatch = traits.withBatchOf(traits.copyLongLog(program, stage));
    return traitsWithBatch;
  }

  private Optional<FailedRun> confirmShortest(List<FailedRun> failures)
      throws IOException, InterruptedException {
    return confirm(failures.stream().min(Comparator.comparingInt(FailedRun::length)));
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
