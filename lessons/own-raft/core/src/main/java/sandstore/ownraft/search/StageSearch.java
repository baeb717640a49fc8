// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;

/**
 * Plays the runs of one stage: first the directed scenarios, and then seeded runs. Most seeded runs
 * continue an earlier one, which the {@link SearchGuide} proposes.
 */
final class StageSearch {
  /** Small clusters are faster, and their failures are easier to read. */
  private static final List<Integer> SIZES = List.of(3, 3, 3, 3, 4, 5, 5);

  /** A long search begins again after so many steps, which bounds its memory. */
  private static final int STEPS_PER_START = 40_000;

  private final CachedProgram program;
  private final RaftStage stage;
  private final Random random;
  private final SearchGuide guide;
  private final Queue<DirectedScenario> scenarios = new ArrayDeque<>();
  private long startedAt;

  StageSearch(CachedProgram program, RaftStage stage, long seed) {
    this.program = program;
    this.stage = stage;
    random = new Random(seed * RaftStage.values().length + stage.number());
    guide = new SearchGuide(stage);
    startedAt = program.steps();
    DirectedScenario.ALL.stream()
        .filter(scenario -> scenario.stage() == stage)
        .forEach(scenarios::add);
  }

  boolean hasScenarios() {
    return !scenarios.isEmpty();
  }

  List<RaftSearch.Warning> warnings() {
    return guide.warnings();
  }

  /** Plays the next run, and returns it if it fails. */
  Optional<FailedRun> playRun() throws InterruptedException {
    if (hasScenarios()) {
      DirectedScenario scenario = scenarios.remove();
      RunDirector director = new RunDirector(newRun(scenario.nodes()), guide);
      scenario.play(director);
      return finish(director.run());
    }
    if (program.steps() - startedAt > STEPS_PER_START) {
      startedAt = program.steps();
      guide.forget();
    }
    int nodes = SIZES.get(random.nextInt(SIZES.size()));
    Optional<Simulation> differing =
        random.nextInt(3) > 0 ? guide.differingRun(random) : Optional.empty();
    Optional<Simulation> earlier =
        differing.or(
            () -> random.nextInt(10) > 0 ? guide.rareRun(nodes, random) : Optional.empty());
    RunDirector director = new RunDirector(earlier.orElseGet(() -> newRun(nodes)), guide);
    RandomRun actions = new RandomRun(director, stage, random);
    if (differing.isPresent() && random.nextBoolean()) {
      actions.deliverConsequences();
    }
    actions.play(earlier.isPresent() ? 1 + random.nextInt(12) : 30);
    // A check of progress takes more steps than the actions before it.
    if (director.run().violation().isEmpty() && random.nextInt(5) > 0) {
      return Optional.empty();
    }
    actions.killSome();
    return finish(director.run());
  }

  private Simulation newRun(int nodes) {
    return new Simulation(program, nodes, RaftProperty.of(stage));
  }

  private Optional<FailedRun> finish(Simulation run) throws InterruptedException {
    int chosen = run.steps().size();
    Optional<FailedRun> failure = FailedRun.of(stage, run);
    run.steps().subList(chosen, run.steps().size()).forEach(guide::compare);
    return failure;
  }
}
