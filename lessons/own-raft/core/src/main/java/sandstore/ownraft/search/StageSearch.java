// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import com.google.common.collect.Lists;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Random;
import java.util.stream.Stream;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.search.RunDirector.Tactic;

/**
 * Plays the runs of one stage: first the directed scenarios, and then seeded runs. A seeded run
 * begins with new nodes or at one of the {@link HardStarts}, or it continues an earlier run, which
 * the {@link SearchGuide} proposes.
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
  private final Optional<HardStarts> starts;
  private final Queue<LargeRun> largeRuns = new ArrayDeque<>();
  private final ProgramTraits traits;
  private long startedAt;

  StageSearch(CachedProgram program, RaftStage stage, ProgramTraits traits, long seed) {
    this.program = program;
    this.stage = stage;
    this.traits = traits;
    random = new Random(seed * RaftStage.values().length + stage.number());
    guide = new SearchGuide(stage);
    starts = Optional.of(new HardStarts(traits, stage, random)).filter(unused -> traits.restarts());
    startedAt = program.steps();
    DirectedScenario.ALL.stream()
        .filter(scenario -> scenario.stage() == stage)
        .forEach(scenarios::add);
    Stream.of(LargeRun.values())
        .filter(run -> run.stage() == stage && (traits.restarts() || run.start(traits).isEmpty()))
        .forEach(largeRuns::add);
  }

  /** After an unsafe step, the search for its harm gets the budget two more times. */
  boolean continuesAfter(long work, long budget) {
    return !scenarios.isEmpty() || work < (guide.hasUnsafeStep() ? 3 : 1) * budget;
  }

  List<RaftSearch.Warning> warnings() {
    return guide.warnings();
  }

  boolean hasLargeRun() {
    return !largeRuns.isEmpty();
  }

  /** Plays the next {@link LargeRun}, and returns it if it fails. */
  Optional<FailedRun> playLargeRun() throws InterruptedException {
    LargeRun large = largeRuns.remove();
    Simulation run = newRun(large.start(traits));
    large.play(RunDirector.withoutBranches(run, guide));
    return finish(run, large.allowance());
  }

  /** Plays the next run, and returns it if it fails. */
  Optional<FailedRun> playRun() throws InterruptedException {
    if (!scenarios.isEmpty()) {
      DirectedScenario scenario = scenarios.remove();
      RunDirector director = new RunDirector(newRun(RunStart.empty(scenario.nodes())), guide);
      scenario.play(director);
      return finish(director.run());
    }
    if (program.steps() - startedAt > STEPS_PER_START) {
      startedAt = program.steps();
      guide.forget();
    }
    int nodes = SIZES.get(random.nextInt(SIZES.size()));
    if (starts.isPresent() && random.nextInt(guide.hasUnsafeStep() ? 2 : 4) == 0) {
      HardStarts.Opening opening = starts.get().next(nodes);
      long doubts = guide.doubts();
      Optional<FailedRun> failure = playOpening(opening);
      if (guide.doubts() > doubts) {
        starts.get().doubt(opening);
      }
      return failure;
    }
    Optional<Simulation> omitting =
        random.nextInt(stage == RaftStage.ELECTION ? 4 : 16) == 0
            ? guide.omittingRun(random)
            : Optional.empty();
    if (omitting.isPresent()) {
      return killAndFinish(new RunDirector(omitting.get(), guide));
    }
    Optional<Simulation> differing =
        random.nextInt(3) > 0 ? guide.differingRun(random) : Optional.empty();
    Optional<Simulation> earlier =
        differing.or(
            () -> random.nextInt(10) > 0 ? guide.rareRun(nodes, random) : Optional.empty());
    RunDirector director =
        new RunDirector(earlier.orElseGet(() -> newRun(RunStart.empty(nodes))), guide);
    RandomRun actions = new RandomRun(director, stage, random);
    if (differing.isPresent() && random.nextBoolean()) {
      actions.deliverConsequences();
    }
    actions.play(earlier.isPresent() ? 1 + random.nextInt(12) : 30);
    return end(director);
  }

  /**
   * The new leader copies its log to its voters and to the others. The first group can commit it.
   */
  private Optional<FailedRun> playOpening(HardStarts.Opening opening) throws InterruptedException {
    RunDirector director = new RunDirector(newRun(opening.start()), guide);
    RandomRun actions = new RandomRun(director, stage, random);
    if (random.nextInt(stage == RaftStage.ELECTION ? 3 : 6) == 0) {
      return killAndFinish(director);
    }
    String leader = opening.leader().name();
    List<String> voters = Lists.transform(opening.voters(), HostedNode::name);
    if (random.nextInt(guide.doubtsVotes() ? 2 : 6) == 0) {
      director.contest(leader, opening.rival().name(), voters);
    } else {
      director.apply(Tactic.ELECT, leader, voters);
    }
    // Sometimes the leader's own entries fill more than one request.
    int writes =
        random.nextInt(guide.hasUnsafeStep() ? 3 : 12) == 0
            ? traits.batch() + 2
            : random.nextInt(2);
    for (int i = 0; i < writes && stage.includes(RaftStage.REPLICATION); i++) {
      director.apply(Tactic.PROPOSE, leader, List.of());
    }
    List<List<String>> groups =
        List.of(voters, Lists.transform(opening.others(), HostedNode::name));
    int first = random.nextInt(3) / 2;
    director.apply(Tactic.REPLICATE, leader, groups.get(first));
    if (random.nextBoolean()) {
      actions.play(1 + random.nextInt(3));
    }
    director.apply(Tactic.REPLICATE, leader, groups.get(1 - first));
    return end(director);
  }

  private Optional<FailedRun> end(RunDirector director) throws InterruptedException {
    // A check of progress takes more steps than the actions before it.
    if (director.run().violation().isEmpty() && random.nextInt(5) > 0) {
      return Optional.empty();
    }
    return killAndFinish(director);
  }

  /** Kills a minority, or fewer nodes, and checks the progress of the others. */
  private Optional<FailedRun> killAndFinish(RunDirector director) throws InterruptedException {
    List<String> names = director.run().names();
    while (random.nextInt(3) > 0) {
      director.apply(Tactic.KILL, names.get(random.nextInt(names.size())), List.of());
    }
    return finish(director.run());
  }

  private Simulation newRun(RunStart start) {
    return new Simulation(program, start, RaftProperty.of(stage));
  }

  private Optional<FailedRun> finish(Simulation run) throws InterruptedException {
    return finish(run, OptionalLong.empty());
  }

  private Optional<FailedRun> finish(Simulation run, OptionalLong allowance)
      throws InterruptedException {
    int chosen = run.steps().size();
    Optional<FailedRun> failure = FailedRun.of(stage, run, allowance);
    run.steps().subList(chosen, run.steps().size()).forEach(guide::compare);
    return failure;
  }
}
