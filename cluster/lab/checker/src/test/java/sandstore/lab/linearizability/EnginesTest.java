package sandstore.lab.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sandstore.lab.history.History;
import sandstore.lab.history.HistoryValue;
import sandstore.lab.history.Operation;

/** All engines give the same verdict. On small histories, a brute-force search agrees. */
@Tag("slow")
final class EnginesTest {
  private static final long BYTES = 200L << 20;

  @Test
  void theyAgreeOnFourThousandHistoriesOfWhichManyAreIllegal() {
    int illegal = 0;
    for (int seed = 0; seed < 4000; seed++) {
      Random shape = new Random(seed);
      boolean appends = shape.nextInt(4) == 0;
      SubHistory history =
          problem(
              new RandomHistories(seed)
                  .register(
                      10 + shape.nextInt(50),
                      2 + shape.nextInt(5),
                      shape.nextBoolean(),
                      appends,
                      shape.nextInt(4) > 0 ? 0.3 : 0,
                      0.1),
              appends);
      EngineResult jit = JustInTimeSearch.check(history, MemoryBudget.of(BYTES));
      EngineResult wgl = WingGongLoweSearch.check(history, MemoryBudget.of(BYTES));
      assertThat(wgl.verdict()).as("seed %d", seed).isEqualTo(jit.verdict());
      assertThat(wgl.culprit()).as("seed %d", seed).isEqualTo(jit.culprit());
      assertThat(jit.verdict()).as("seed %d", seed).isNotEqualTo(Verdict.UNKNOWN);
      SubHistory pruned = LookaheadRegister.apply(HistoryPruning.prune(history));
      assertThat(JustInTimeSearch.check(pruned, MemoryBudget.of(BYTES)).verdict())
          .as("pruned, seed %d", seed)
          .isEqualTo(jit.verdict());
      assertThat(WingGongLoweSearch.check(pruned, MemoryBudget.of(BYTES)).verdict())
          .as("pruned, seed %d", seed)
          .isEqualTo(jit.verdict());
      illegal += jit.verdict() == Verdict.NOT_LINEARIZABLE ? 1 : 0;
    }
    assertThat(illegal).isBetween(1200, 3200);
  }

  /** Where every value is written once, nothing need be searched for. */
  @Test
  void zoneAnalysisAgreesWithTheSearch() {
    int illegal = 0;
    int known = 0;
    for (int seed = 0; seed < 6000; seed++) {
      Random shape = new Random(seed);
      SubHistory history =
          problem(
              new RandomHistories(seed)
                  .register(
                      4 + shape.nextInt(60),
                      2 + shape.nextInt(5),
                      true,
                      false,
                      shape.nextInt(4) > 0 ? 0.15 : 0,
                      shape.nextInt(3) * 0.1),
              false);
      EngineResult right = JustInTimeSearch.check(history, MemoryBudget.of(BYTES));
      EngineResult zones =
          ZoneAnalysis.check(HistoryPruning.prune(history), MemoryBudget.of(BYTES));
      if (zones.verdict() == Verdict.UNKNOWN) {
        continue;
      }
      known++;
      assertThat(zones.verdict()).as("seed %d", seed).isEqualTo(right.verdict());
      Operation culprit = zones.culprit();
      if (culprit != null) {
        illegal++;
        boolean mismatches =
            history.operations().stream().anyMatch(o -> o.outcome() == Operation.Outcome.MISMATCH);
        if (!mismatches) {
          assertThat(culprit).as("seed %d", seed).isEqualTo(right.culprit());
        }
        assertThat(culprit.returned()).isGreaterThanOrEqualTo(right.culprit().returned());
        List<Operation> few = ZoneAnalysis.contradiction(HistoryPruning.prune(history), culprit);
        SubHistory small = history.with(few).until(culprit);
        assertThat(JustInTimeSearch.check(small, MemoryBudget.of(BYTES)).verdict())
            .as("seed %d: %s", seed, few)
            .isEqualTo(Verdict.NOT_LINEARIZABLE);
      }
    }
    assertThat(known).isGreaterThan(5000);
    assertThat(illegal).isGreaterThan(1800);
  }

  @Test
  void bruteForceAgreesWithBothSearches() {
    int illegal = 0;
    for (int seed = 0; seed < 4000; seed++) {
      boolean appends = seed % 4 == 0;
      SubHistory history =
          problem(
              new RandomHistories(seed).register(8, 3, seed % 3 == 0, appends, 0.9, 0.15), appends);
      Verdict right = everythingTried(history) ? Verdict.LINEARIZABLE : Verdict.NOT_LINEARIZABLE;
      SubHistory pruned = LookaheadRegister.apply(HistoryPruning.prune(history));
      for (SubHistory p : List.of(history, pruned)) {
        assertThat(JustInTimeSearch.check(p, MemoryBudget.of(BYTES)).verdict())
            .as("seed %d: %s", seed, history.operations())
            .isEqualTo(right);
        assertThat(WingGongLoweSearch.check(p, MemoryBudget.of(BYTES)).verdict())
            .as("seed %d: %s", seed, history.operations())
            .isEqualTo(right);
      }
      illegal += right == Verdict.NOT_LINEARIZABLE ? 1 : 0;
    }
    assertThat(illegal).isBetween(1200, 3200);
  }

  @Test
  void whatIsShownIsImpossibleByItselfAndNothingInItIsNeedless() throws InterruptedException {
    int shown = 0;
    for (int seed = 0; seed < 300; seed++) {
      List<Operation> operations =
          new RandomHistories(seed).register(60, 4, true, false, 0.1, 0.05);
      CheckResult judged =
          new Checker(BYTES).check(History.of(operations), HistoryValue.NIL, true, (k, n) -> {});
      if (judged.counterexample().isPresent()) {
        Counterexample c = judged.counterexample().get();
        assertThat(c.operations()).as("seed %d", seed).contains(c.culprit());
        assertThat(c.operations().size()).as("seed %d", seed).isLessThanOrEqualTo(12);
        assertThat(c.sentences()).isNotEmpty();
        shown++;
      }
    }
    assertThat(shown).isGreaterThan(100);
  }

  @Test
  void memoryThatEndsIsUnknownAndNotAPass() throws InterruptedException {
    List<Operation> operations = new RandomHistories(1).register(400, 8, true, false, 0, 0.1);
    CheckResult judged =
        new Checker(2000).check(History.of(operations), HistoryValue.NIL, true, (k, n) -> {});
    assertThat(judged.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(judged.unknown()).hasSize(1);
  }

  private static SubHistory problem(List<Operation> operations, boolean appends) {
    return new SubHistory(
        "",
        new Register(),
        List.of(appends ? HistoryValue.text("") : HistoryValue.NIL),
        operations.stream().filter(o -> !(o.open() && o.type().reads())).toList());
  }

  /** Every order that respects real time, with each open operation in it or not. */
  private static boolean everythingTried(SubHistory history) {
    return explained(history, history.starts().get(0), 0);
  }

  private static boolean explained(SubHistory history, Object state, int taken) {
    List<Operation> all = history.operations();
    boolean complete = true;
    for (int i = 0; i < all.size(); i++) {
      complete &= all.get(i).open() || (taken & (1 << i)) != 0;
    }
    if (complete) {
      return true;
    }
    for (int i = 0; i < all.size(); i++) {
      if ((taken & (1 << i)) == 0 && isNext(all, taken, all.get(i))) {
        Object then = history.model().after(state, all.get(i));
        if (then != null && explained(history, then, taken | (1 << i))) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isNext(List<Operation> all, int taken, Operation o) {
    for (int i = 0; i < all.size(); i++) {
      if ((taken & (1 << i)) == 0 && all.get(i).precedes(o)) {
        return false;
      }
    }
    return true;
  }
}
