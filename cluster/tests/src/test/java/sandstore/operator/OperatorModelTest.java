// SPDX-License-Identifier: Apache-2.0
package sandstore.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sandstore.lab.chaos.operator.OperatorPlan;
import sandstore.lab.chaos.operator.OperatorPlanner;
import sandstore.lab.chaos.operator.OperatorRun;
import sandstore.lab.chaos.operator.OperatorStep;
import sandstore.lab.chaos.operator.OperatorStep.Kind;
import sandstore.lab.chaos.operator.OperatorViolationException;
import sandstore.lab.chaos.operator.ReplicaCensus;
import sandstore.proto.Policy;
import sandstore.wire.chunk.PlacementName;

/** Seeded sequences of an operator break no rule of {@link SafetyOracle}, in memory. */
@Tag("slow")
final class OperatorModelTest {
  private static final int STEPS = 40;

  @Test
  void aShareOfTheSeedsBreaksNoRuleAndCarriesOutEachKindOfStep() throws InterruptedException {
    Multiset<Kind> done = check(1, 40);
    // A rare kind is mostly refused, so later seeds run if they try one that is still missing.
    for (int seed = 41; seed <= 150; seed++) {
      if (OperatorPlanner.plan(seed, STEPS).steps().stream()
          .anyMatch(step -> !done.contains(step.kind()))) {
        done.addAll(check(seed, 1));
      }
    }
    assertThat(done.elementSet()).containsExactlyInAnyOrder(Kind.values());
  }

  /** In blocks, so that shards can divide them. */
  @RepeatedTest(40)
  @Tag("prove")
  void tenThousandSeedsBreakNoRule(RepetitionInfo block) throws InterruptedException {
    int seeds = Math.max(1, Integer.getInteger("seeds", 10_000) / block.getTotalRepetitions());
    long first = Long.getLong("seed", 1) + (block.getCurrentRepetition() - 1L) * seeds;
    assertThat(check(first, seeds)).isNotEmpty();
  }

  @Test
  void aConversionChangesTheFormAndJoinsEqualFiles() throws InterruptedException {
    var folders =
        new TreeMap<>(
            Map.of(
                "/plain",
                Policy.getDefaultInstance(),
                "/shared",
                Policy.newBuilder().setDedup(true).setCompress(true).build()));
    var steps =
        List.of(
            new OperatorStep(Kind.PUT_LARGE, "/plain/a"),
            new OperatorStep(Kind.PUT_LARGE, "/shared/a"),
            new OperatorStep(Kind.COPY, "/plain/a", "/shared/b"),
            new OperatorStep(Kind.CONVERT, "/shared"));
    var plan = new OperatorPlan(3, 3, "", "", PlacementName.DEFAULT, 3, folders, steps);
    MemoryTarget target = new MemoryTarget(plan);
    new OperatorRun(plan, target).run();
    ReplicaCensus end = target.census().orElseThrow();
    assertThat(end.files().get("/shared/b"))
        .isEqualTo(end.files().get("/shared/a"))
        .isNotEqualTo(end.files().get("/plain/a"));
    assertThat(Maps.filterValues(end.chunks(), chunk -> chunk.ref().getPlain() > 0).keySet())
        .containsExactlyInAnyOrderElementsOf(end.files().get("/shared/a"));
  }

  /** An unreadable chunk has two unlisted fragments, and the first one is damaged. */
  @Test
  void aDamagedUnlistedFragmentDoesNotHideASoundOne() throws InterruptedException {
    var folders =
        new TreeMap<>(Map.of("/coded", Policy.newBuilder().setData(3).setParity(2).build()));
    var steps =
        List.of(
            new OperatorStep(Kind.PUT_LARGE, "/coded/a"),
            new OperatorStep(Kind.ADD, "zone3"),
            new OperatorStep(Kind.CORRUPT, "node2", "/coded/a"),
            new OperatorStep(Kind.KILL, "zone2"),
            new OperatorStep(Kind.WAIT, ""),
            new OperatorStep(Kind.KILL, "zone3"),
            new OperatorStep(Kind.START, "zone2"),
            new OperatorStep(Kind.WAIT, ""));
    var plan = new OperatorPlan(6, 3, "", "", PlacementName.DEFAULT, 2, folders, steps);
    OperatorRun run = new OperatorRun(plan, new MemoryTarget(plan));
    run.run();
    assertThat(run.done().count(Kind.START)).isOne();
  }

  @Test
  void aSeedRepeats() throws InterruptedException {
    List<ReplicaCensus> ends = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      OperatorPlan plan = OperatorPlanner.plan(7, STEPS);
      MemoryTarget target = new MemoryTarget(plan);
      new OperatorRun(plan, target).run();
      ends.add(target.census().orElseThrow());
    }
    assertThat(ends.get(0).chunks()).isNotEmpty().isEqualTo(ends.get(1).chunks());
  }

  /**
   * For {@link OperatorMutantsTest}: takes the first seed and the number of seeds, and prints the
   * first failure.
   */
  public static void main(String[] arguments) throws InterruptedException {
    try {
      var unused = check(Long.parseLong(arguments[0]), Integer.parseInt(arguments[1]));
    } catch (AssertionError e) {
      System.out.println(e.getMessage());
    }
  }

  /** Returns the steps that were carried out. A failure has the shortest script that was found. */
  private static Multiset<Kind> check(long first, int seeds) throws InterruptedException {
    Multiset<Kind> done = EnumMultiset.create(Kind.class);
    for (long seed = first; seed < first + seeds; seed++) {
      OperatorPlan plan = OperatorPlanner.plan(seed, STEPS);
      OperatorRun run = new OperatorRun(plan, new MemoryTarget(plan));
      try {
        run.run();
      } catch (OperatorViolationException e) {
        OperatorPlan shortest =
            shrink(
                plan,
                other -> violation(other).filter(found -> found.rule() == e.rule()).isPresent());
        throw new AssertionError(
            "seed %s breaks %s%n%s"
                .formatted(seed, violation(shortest).orElseThrow().getMessage(), shortest.script()),
            e);
      }
      done.addAll(run.done());
    }
    return done;
  }

  private static Optional<OperatorViolationException> violation(OperatorPlan plan) {
    try {
      new OperatorRun(plan, new MemoryTarget(plan)).run();
      return Optional.empty();
    } catch (OperatorViolationException e) {
      return Optional.of(e);
    } catch (InterruptedException e) {
      throw new AssertionError("nothing waits in memory", e);
    }
  }

  /**
   * Leaves out each step that a failure does not need.
   *
   * @param fails runs a plan on a new target, and says whether it breaks the same rule
   */
  private static OperatorPlan shrink(OperatorPlan failing, Predicate<OperatorPlan> fails) {
    OperatorPlan shortest = withoutBlocks(failing, 5, fails);
    int before;
    do {
      before = shortest.steps().size();
      shortest = withoutBlocks(shortest, 1, fails);
    } while (shortest.steps().size() < before);
    return shortest;
  }

  /** Tries once to leave out each block of so many steps, from the last to the first. */
  private static OperatorPlan withoutBlocks(
      OperatorPlan failing, int size, Predicate<OperatorPlan> fails) {
    OperatorPlan shortest = failing;
    for (int end = failing.steps().size(); end >= size; end -= size) {
      List<OperatorStep> fewer = new ArrayList<>(shortest.steps());
      fewer.subList(end - size, end).clear();
      shortest = fails.test(shortest.with(fewer)) ? shortest.with(fewer) : shortest;
    }
    return shortest;
  }
}
