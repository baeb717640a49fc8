// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.mutation;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import sandstore.ownraft.contract.RaftProgram;
import sandstore.ownraft.paper.PaperRule;
import sandstore.ownraft.search.FailedRun;
import sandstore.ownraft.search.RaftSearch;
import sandstore.ownraft.search.RaftStage;

/** The result of a search of all stages, as {@code exercise run} makes it. */
record SearchVerdict(Optional<FailedRun> failure, Set<PaperRule> warnings) {
  /** Searches so many times as long as the default. */
  static SearchVerdict of(RaftProgram program, double factor, long seed) throws Exception {
    Set<PaperRule> warnings = EnumSet.noneOf(PaperRule.class);
    try (RaftSearch search = new RaftSearch(() -> program)) {
      for (RaftStage stage : RaftStage.values()) {
        RaftSearch.Outcome outcome =
            search.search(stage, (long) (factor * stage.defaultSteps()), seed, steps -> {});
        outcome.warnings().forEach(warning -> warnings.add(warning.difference().rule()));
        if (outcome.failure().isPresent()) {
          return new SearchVerdict(outcome.failure(), warnings);
        }
      }
    }
    return new SearchVerdict(Optional.empty(), warnings);
  }
}
