// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.ownraft.report.FailureCause;
import sandstore.ownraft.search.FailedRun;

/**
 * Measures the search with mechanical mutants. A file such as {@code target/PlainRaft-mutants.txt}
 * lists the result of each.
 */
@Tag("prove")
class RaftMutantsTest {
  private static final int LONG_SEARCH = 20;
  private static final int SEEDS = 10;

  private enum Result {
    EXPLAINED,
    UNEXPLAINED,
    MISSED,
    SURVIVED
  }

  @ParameterizedTest
  @ValueSource(
      classes = {PlainRaft.class, PipelinedRaft.class, BatchedRaft.class, OneEntryRaft.class})
  @Timeout(value = 18, unit = TimeUnit.MINUTES)
  void theDefaultSearchFindsAndExplainsTheMutants(Class<?> type, @TempDir Path folder)
      throws Exception {
    List<RaftMutant> mutants = RaftMutant.of(type, folder);
    Multiset<Result> counts = EnumMultiset.create(Result.class);
    try (var report =
        Files.newBufferedWriter(Path.of("target", type.getSimpleName() + "-mutants.txt"))) {
      for (RaftMutant mutant : mutants) {
        SearchVerdict verdict = SearchVerdict.of(mutant.program(), 1, 1);
        Result result = judge(mutant, verdict);
        counts.add(result);
        report.write(
            result
                + " "
                + mutant.description()
                + " "
                + verdict
                    .failure()
                    .map(failure -> failure.violation().property().toString())
                    .orElse(verdict.warnings().toString())
                + "\n");
        report.flush();
      }
      report.write(counts + "\n");
    }
    double found = counts.count(Result.EXPLAINED) + counts.count(Result.UNEXPLAINED);
    assertThat(found).as("%s", counts).isGreaterThan(50);
    assertThat(found / (found + counts.count(Result.MISSED)))
        .as("%s", counts)
        .isGreaterThanOrEqualTo(0.98);
    assertThat(counts.count(Result.EXPLAINED) / found).as("%s", counts).isGreaterThanOrEqualTo(0.9);
  }

  /** Only the first lead counts. Without one, a crash explains itself. */
  private static Result judge(RaftMutant mutant, SearchVerdict verdict) throws Exception {
    if (verdict.failure().isEmpty()) {
      return SearchVerdict.of(mutant.program(), LONG_SEARCH, 2).failure().isPresent()
          ? Result.MISSED
          : Result.SURVIVED;
    }
    FailedRun failure = verdict.failure().get();
    List<Integer> cited =
        FailureCause.of(failure).stream()
            .findFirst()
            .map(FailureCause::citedSteps)
            .orElse(failure.crashed() ? List.of(failure.steps().size()) : List.of());
    for (int step : cited) {
      if (mutant.differsIn(failure.steps().get(step - 1))) {
        return Result.EXPLAINED;
      }
    }
    return Result.UNEXPLAINED;
  }

  static List<Class<?>> correctPrograms() {
    return List.of(
        PlainRaft.class,
        PipelinedRaft.class,
        BatchedRaft.class,
        OneEntryRaft.class,
        PreVoteRaft.class,
        LeaseRaft.class,
        StickyRaft.class);
  }

  @ParameterizedTest
  @MethodSource("correctPrograms")
  void aCorrectProgramPassesTheLongSearchWithoutWarnings(Class<?> type) throws Exception {
    assertThat(SearchVerdict.of(RaftMutant.programOf(type), LONG_SEARCH, 1))
        .isEqualTo(new SearchVerdict(Optional.empty(), Set.of()));
  }

  @ParameterizedTest
  @MethodSource("correctPrograms")
  void theDefaultSearchFindsKnownKindsOfMistake(Class<?> type, @TempDir Path folder)
      throws Exception {
    for (RaftMutant mutant : RaftMutant.listed(type, folder)) {
      for (int seed = 1; seed <= SEEDS; seed++) {
        assertThat(judge(mutant, SearchVerdict.of(mutant.program(), 1, seed)))
            .as("%s, with the seed %s", mutant.description(), seed)
            .isEqualTo(Result.EXPLAINED);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("correctPrograms")
  void aCorrectProgramPassesWithEachSeed(Class<?> type) throws Exception {
    for (int seed = 1; seed <= SEEDS; seed++) {
      assertThat(SearchVerdict.of(RaftMutant.programOf(type), 1, seed).failure())
          .as("the seed %s", seed)
          .isEmpty();
    }
  }
}
