// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import sandstore.ownraft.contract.ProgramException;
import sandstore.ownraft.contract.RaftProgram;
import sandstore.ownraft.paper.PaperRule;
import sandstore.ownraft.report.FailureText;
import sandstore.ownraft.search.FailedRun;
import sandstore.ownraft.search.ProgramLauncher;
import sandstore.ownraft.search.RaftSearch;
import sandstore.ownraft.search.RaftStage;

/**
 * What the search says about crashes, hidden state, harmless differences and a lack of progress.
 */
class SearchReportTest {
  private static final RaftProgram CORRECT = RaftSkeleton.program(PlainRaft::new);

  private static final class ReadsPastItsLog extends PlainRaft {
    @Override
    int termAt(int index) {
      return index == 0 ? 0 : (int) log.get(index - 1).term();
    }
  }

  private static final class IgnoresTermsOfReplies extends PlainRaft {
    @Override
    void onAppendReply(Received reply) {
      if (reply.term() <= term) {
        super.onAppendReply(reply);
      }
    }
  }

  private static final class IgnoresRefusals extends PlainRaft {
    @Override
    void onAppendReply(Received reply) {
      followHigherTerm(reply);
      if (reply.accepted()) {
        super.onAppendReply(reply);
      }
    }
  }

  private static RaftSearch.Outcome search(RaftStage stage, ProgramLauncher launcher)
      throws Exception {
    try (RaftSearch search = new RaftSearch(launcher)) {
      return search.search(stage, 2_000, 1, steps -> {});
    }
  }

  @Test
  void aCrashIsShrunk() throws Exception {
    FailedRun failure =
        search(RaftStage.REPLICATION, () -> RaftSkeleton.program(ReadsPastItsLog::new))
            .failure()
            .orElseThrow();
    assertThat(failure.crashed()).isTrue();
    assertThat(new FailureText(failure).steps())
        .hasSizeLessThan(12)
        .last()
        .asString()
        .contains("gets AppendEntries", "no valid answer");
  }

  @Test
  void aProgramThatAnswersNothingHasNoRun() {
    assertThatThrownBy(
            () ->
                search(
                    RaftStage.ELECTION,
                    () ->
                        request -> {
                          throw new ProgramException("a syntax error", List.of());
                        }))
        .hasMessage("a syntax error");
  }

  @Test
  void aFailureThatANewProcessDoesNotRepeatIsHiddenState() {
    RaftProgram idle = request -> new RaftProgram.Answer(request.state(), List.of());
    assertThatThrownBy(() -> search(RaftStage.ELECTION, List.of(idle, CORRECT).iterator()::next))
        .hasMessageContaining("hidden state");
  }

  @Test
  void aPassListsBrokenRules() throws Exception {
    RaftSearch.Outcome outcome =
        search(RaftStage.ELECTION, () -> RaftSkeleton.program(IgnoresTermsOfReplies::new));
    assertThat(outcome.failure()).isEmpty();
    assertThat(outcome.warnings())
        .extracting(warning -> warning.difference().rule())
        .containsExactly(PaperRule.IGNORED_TERM);
  }

  @Test
  void aPreVoteGetsNoWarning() throws Exception {
    RaftSearch.Outcome outcome =
        search(RaftStage.RESTART, () -> RaftSkeleton.program(PreVoteRaft::new));
    assertThat(outcome.failure()).isEmpty();
    assertThat(outcome.warnings()).isEmpty();
  }

  @Test
  void aLackOfProgressNamesWhatNeverHappens() throws Exception {
    FailedRun failure =
        search(RaftStage.REPLICATION, () -> RaftSkeleton.program(IgnoresRefusals::new))
            .failure()
            .orElseThrow();
    assertThat(new FailureText(failure).leads().get(0)).contains("did not go back");
  }
}
