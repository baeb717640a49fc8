// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import sandstore.ownraft.contract.RaftProgram;
import sandstore.ownraft.paper.PaperDifference;
import sandstore.ownraft.paper.PaperRule;
import sandstore.ownraft.report.FailureCause;
import sandstore.ownraft.report.FailureText;
import sandstore.ownraft.report.RepeatedSteps;
import sandstore.ownraft.search.FailedRun;
import sandstore.ownraft.search.RaftProgramFactory;
import sandstore.ownraft.search.RaftSearch;
import sandstore.ownraft.search.RaftStage;
import sandstore.ownraft.search.RunScript;
import sandstore.rules.PeerRole;
import sandstore.wire.part.ProgramException;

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

  private static final class NamesTheEndOfItsLog extends BatchedRaft {
    @Override
    void sendAppendReply(String to, boolean success, Map<String, Integer> own) {
      super.sendAppendReply(to, success, success ? own : Map.of("resume", log.size() + 1));
    }
  }

  /** Its followers crash if a request begins after the end of their log. */
  private static final class ChecksPastItsLog extends BatchedRaft {
    @Override
    void onAppend(Received request) {
      var unused = termAt(request.index());
      super.onAppend(request);
    }
  }

  private static final class NeverEndsItsAnswers extends BatchedRaft {
    @Override
    void onAppendReply(Received reply) {
      super.onAppendReply(reply);
      if (role == PeerRole.LEADER && reply.term() == term) {
        replicate(reply.from());
      }
    }
  }

  private static final class CountsEarlierTerms extends PipelinedRaft {
    @Override
    void advanceCommit() {
      matchIndex.values().stream()
          .filter(index ->
              2 * matchIndex.values().stream().filter(other -> other >= index).count() + 2 > size)
          .forEach(index -> commitIndex = Math.max(commitIndex, index));
    }
  }

  /** It takes a node in term 0 for one that has just started. */
  private static final class NeedsANewNode extends PlainRaft {
    @Override
    void onTimeout() {
      if (term > 0 && !nextIndex.containsKey(peers.get(0))) {
        throw new IllegalStateException("no memory");
      }
      super.onTimeout();
      nextIndex.putIfAbsent(peers.get(0), 1);
    }

    @Override
    void followHigherTerm(Received message) {
      if (term == 0) {
        nextIndex.putIfAbsent(peers.get(0), 1);
      }
      super.followHigherTerm(message);
    }
  }

  private static FailedRun failure(Callable<RaftSkeleton> instances) throws Exception {
    return SearchVerdict.of(RaftSkeleton.program(instances), 1, 1).failure().orElseThrow();
  }

  private static RaftSearch.Outcome search(RaftStage stage, RaftProgramFactory launcher)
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
    assertThatThrownBy(() ->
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

  @Test
  void aRefusalThatNamesTheEndOfTheLogIsTheFollowersMistake() throws Exception {
    FailedRun failure = failure(NamesTheEndOfItsLog::new);
    PaperDifference first = FailureCause.of(failure).get(0).difference();
    assertThat(first.rule()).isEqualTo(PaperRule.USELESS_REFUSAL);
    assertThat(failure.run().node(first.node()).leads()).isFalse();
  }

  @Test
  void eachMistakeFailsItsOwnStage() throws Exception {
    assertThat(failure(ChecksPastItsLog::new).stage()).isEqualTo(RaftStage.REPLICATION);
    assertThat(failure(NeverEndsItsAnswers::new).stage()).isEqualTo(RaftStage.REPLICATION);
    assertThat(failure(NeedsANewNode::new).stage()).isEqualTo(RaftStage.RESTART);
  }

  @Test
  void aMistakeBehindTheBatchLimitHasAShortRunThatIsSaved() throws Exception {
    FailedRun failure = failure(CountsEarlierTerms::new);
    assertThat(failure.run().longestLog()).isGreaterThanOrEqualTo(100);
    assertThat(failure.steps()).hasSizeLessThan(20);
    List<String> lines = new FailureText(failure).script();

    assertThat(RunScript.parse(lines).play(RaftSkeleton.program(CountsEarlierTerms::new)))
        .map(FailedRun::violation)
        .contains(failure.violation());
    assertThat(RunScript.parse(lines).play(RaftSkeleton.program(PipelinedRaft::new))).isEmpty();
  }

  @Test
  void repeatedStepsKeepTheirFirstAndLastRoundAndThoseThatAreCited() {
    List<String> steps =
        IntStream.rangeClosed(1, 30).mapToObj(i -> "node" + i % 2 + " gets entry " + i).toList();
    assertThat(RepeatedSteps.in(steps, step -> step == 15))
        .containsExactly(new RepeatedSteps(3, 12, 2), new RepeatedSteps(16, 28, 2));
  }
}
