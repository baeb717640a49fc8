// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongConsumer;
import sandstore.ownraft.contract.RaftProgram;

/**
 * Searches for a short run that breaks a program: first without faults, then in directed scenarios,
 * then in seeded runs. The same seed gives the same result.
 */
public final class RaftSearch {
  /** After a longer failure, the search continues for a shorter one. */
  private static final int SHORT_ENOUGH = 30;

  private static final int MAX_FAILURES = 6;

  private final CachedProgram program;

  /** The caller closes the program. */
  public RaftSearch(RaftProgram program) {
    this.program = new CachedProgram(program);
  }

  /**
   * The result for one stage.
   *
   * @param steps of all runs and side branches, without those of shrinking
   */
  public record Outcome(int runs, long steps, Optional<FailedRun> failure) {}

  /**
   * Searches one stage. The directed scenarios always run.
   *
   * @param budget the number of steps after which no further seeded run begins
   * @param progress gets the number of steps after each run
   * @throws ProgramException if the program breaks the contract
   */
  public Outcome search(RaftStage stage, long budget, long seed, LongConsumer progress)
      throws InterruptedException {
    List<DirectedScenario> scenarios =
        DirectedScenario.ALL.stream().filter(scenario -> scenario.stage() == stage).toList();
    Random random = new Random(seed * RaftStage.values().length + stage.number());
    List<FailedRun> failures = new ArrayList<>();
    replay(new RunScript(stage, 3, List.of())).ifPresent(failures::add);
    long steps = 0;
    int runs = 0;
    for (; (runs < scenarios.size() || steps < budget) && !isEnough(failures); runs++) {
      long before = program.steps();
      boolean directed = runs < scenarios.size();
      int nodes = directed ? scenarios.get(runs).nodes() : runs % 4 == 0 ? 5 : 3;
      RunDirector director =
          new RunDirector(new Simulation(program, nodes, RaftProperty.of(stage)));
      if (directed) {
        scenarios.get(runs).play(director);
      } else {
        new RandomRun(director, stage, random).play();
      }
      Optional<FailedRun> failure = FailedRun.of(stage, director.run());
      steps += program.steps() - before;
      progress.accept(steps);
      if (failure.isPresent()) {
        failures.add(shrink(failure.get()));
      }
    }
    return new Outcome(
        runs + 1, steps, failures.stream().min(Comparator.comparingInt(FailedRun::chosenSteps)));
  }

  private static boolean isEnough(List<FailedRun> failures) {
    return failures.size() >= MAX_FAILURES
        || failures.stream().anyMatch(failure -> failure.chosenSteps() <= SHORT_ENOUGH);
  }

  /** Plays a saved run, and shrinks it if it fails. */
  public Optional<FailedRun> replay(RunScript script) throws InterruptedException {
    Optional<FailedRun> failure = script.play(program);
    return failure.isPresent() ? Optional.of(shrink(failure.get())) : failure;
  }

  /**
   * Also repeats each step without the cache, last one first, because hidden state would make the
   * failure misleading.
   */
  private FailedRun shrink(FailedRun failure) throws InterruptedException {
    FailedRun shortest = RunShrinker.shrink(failure);
    for (Simulation.Played step : Lists.reverse(shortest.steps())) {
      if (step.transition().input().reachesProgram()) {
        var unused = program.ask(step.transition().before().request(step.transition().input()));
      }
    }
    return shortest;
  }
}
