// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.puzzle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sandstore.ownraft.contract.ProgramState;
import sandstore.ownraft.contract.RaftProgram;
import sandstore.ownraft.report.FailureText;
import sandstore.ownraft.report.SavedRun;
import sandstore.ownraft.search.FailedRun;
import sandstore.ownraft.search.RaftMove;
import sandstore.ownraft.search.RaftSearch;
import sandstore.ownraft.search.RaftStage;
import sandstore.ownraft.search.RunScript;
import sandstore.ownraft.search.RunStart;

/** The puzzles, and the search on their Raft, which needs no other program. */
class MissingRuleTest {
  private static final RaftProgram CORRECT = PuzzleRaft.without(Set.of());

  private static Optional<FailedRun> search(RaftProgram program) throws Exception {
    RaftSearch search = new RaftSearch(() -> program);
    for (RaftStage stage : RaftStage.values()) {
      Optional<FailedRun> failure = search.search(stage, 500, 1, steps -> {}).failure();
      if (failure.isPresent()) {
        return failure;
      }
    }
    return Optional.empty();
  }

  @ParameterizedTest
  @EnumSource
  void theSolutionWinsWithItsLastMoveAndOnlyWithoutTheRule(MissingRule rule) throws Exception {
    PuzzleGame game = new PuzzleGame(rule);
    for (RaftMove move : rule.solution()) {
      game = game.after(move).orElseThrow(() -> new AssertionError(move));
    }
    assertThat(game.verdict()).isPresent();
    assertThat(game.choices()).isEmpty();
    assertThat(game.undo().verdict()).isEmpty();
    assertThat(new RunScript(RaftStage.RESTART, RunStart.empty(3), rule.solution()).play(CORRECT))
        .isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void theSearchFindsTheMissingRuleAndItsSavedRunRepeats(MissingRule rule) throws Exception {
    RaftProgram program = PuzzleRaft.without(Set.of(rule));
    FailedRun failure = search(program).orElseThrow();
    assertThat(failure.steps()).hasSizeLessThanOrEqualTo(30);
    FailureText text = new FailureText(failure);
    assertThat(text.leads()).isNotEmpty();
    assertThat(SavedRun.parse(text.script()).steps()).hasSameSizeAs(text.steps());
    assertThat(RunScript.parse(text.script()).play(program).map(FailedRun::violation))
        .contains(failure.violation());
  }

  @Test
  void theCompleteRaftPasses() throws Exception {
    assertThat(search(CORRECT)).isEmpty();
  }

  @Test
  void aRaftThatDoesNothingLacksProgress() throws Exception {
    assertThat(
            search(request -> new RaftProgram.Answer(request.state(), List.of()))
                .orElseThrow()
                .violation()
                .facts())
        .contains("no node became leader");
  }

  @Test
  void aRaftWithHiddenStateIsRefused() {
    Map<String, ProgramState> hidden = new HashMap<>();
    RaftProgram program =
        request -> {
          RaftProgram.Answer answer =
              CORRECT.step(
                  new RaftProgram.Request(
                      request.node(),
                      request.nodes(),
                      hidden.getOrDefault(request.node(), request.state()),
                      request.input()));
          hidden.put(request.node(), answer.state());
          return answer;
        };
    assertThatThrownBy(() -> search(program)).hasMessageContaining("two different answers");
  }
}
