// SPDX-License-Identifier: Apache-2.0
package sandstore.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The rules on the logs of the paper's Figures 7 and 8. */
final class RulesTest {
  private static final List<String> VOTERS = List.of("a", "b", "c", "d", "e");

  private static List<Long> terms(String digits) {
    return digits.chars().mapToObj(digit -> (long) digit - '0').toList();
  }

  private static PeerState node(PeerRole role, long term, String vote, String log) {
    return new PeerState("a", role, term, vote, "", TermLog.of(terms(log)), 1, VOTERS);
  }

  private static RaftRequest vote(RequestKind kind, long term, String log) {
    return new RaftRequest(kind, "b", term, TermLog.of(terms(log)).end(), List.of());
  }

  private static RaftRequest append(long term, String before, String entries) {
    return new RaftRequest(
        RequestKind.APPEND, "b", term, TermLog.of(terms(before)).end(), terms(entries));
  }

  @ParameterizedTest
  @CsvSource({
    "7, '', 111445566, UP_TO_DATE_LOG",
    "7, '', 1114455666, UP_TO_DATE_LOG",
    "7, '', 11144556666, OLDER_LOG",
    "7, '', 111445566677, OLDER_LOG",
    "7, '', 11122233333, UP_TO_DATE_LOG",
    "7, c, 1114, UP_TO_DATE_LOG",
    "8, c, 1114, ONE_VOTE_PER_TERM",
    "8, b, 11144556668, REPEATED_VOTE",
    "9, '', 1114, STALE_TERM"
  })
  void aVoterComparesTheTermThenItsVoteThenTheLogs(
      long term, String votedFor, String log, RaftRule rule) {
    assertThat(
            vote(RequestKind.VOTE, 8, "1114455666")
                .decisionOf(node(PeerRole.FOLLOWER, term, votedFor, log))
                .rule())
        .isEqualTo(rule);
  }

  @ParameterizedTest
  @CsvSource({
    "1114, MISSING_ENTRY",
    "11122233333, DIFFERENT_ENTRY",
    "1114455666, MATCHING_LOG",
    "111445566677, CONFLICTING_ENTRIES",
    "111445566688, KNOWN_ENTRIES"
  })
  void aFollowerRemovesOnlyConflictingEntries(String log, RaftRule rule) {
    assertThat(append(8, "1114455666", "8").decisionOf(node(PeerRole.FOLLOWER, 8, "", log)).rule())
        .isEqualTo(rule);
  }

  @ParameterizedTest
  @CsvSource({
    "2, 1, TOO_FEW_COPIES",
    "2, 2, ENTRY_OF_EARLIER_TERM",
    "3, 2, ENTRY_OF_EARLIER_TERM",
    "3, 3, MAJORITY_OF_COPIES"
  })
  void aLeaderCountsOnlyVotersAndOnlyItsOwnTerm(long onB, long onC, RaftRule rule) {
    RaftReply reply = new RaftReply(append(4, "1", "2"), "b", 4, true);
    assertThat(
            CommitRules.onReply(
                    node(PeerRole.LEADER, 4, "a", "124"),
                    reply,
                    Map.of("a", 3L, "b", onB, "c", onC, "learner", 3L))
                .rule())
        .isEqualTo(rule);
  }

  @ParameterizedTest
  @CsvSource({
    "c, 4, 4, true, MAJORITY_OF_VOTES",
    "b, 4, 4, true, TOO_FEW_VOTES",
    "c, 4, 4, false, TOO_FEW_VOTES",
    "c, 3, 3, true, LATE_REPLY",
    "c, 3, 5, false, IGNORED_TERM",
    "c, 4, 0, false, ERROR_REPLY",
    "c, 4, 5, false, HIGHER_TERM"
  })
  void aCandidateCountsEachVoterOfItsTermOnce(
      String voter, long asked, long answered, boolean granted, RaftRule rule) {
    RaftReply reply = new RaftReply(vote(RequestKind.VOTE, asked, "1"), voter, answered, granted);
    assertThat(
            VoteRules.onReply(node(PeerRole.CANDIDATE, 4, "a", "1"), reply, Set.of("a", "b"))
                .rule())
        .isEqualTo(rule);
  }

  @Test
  void aPreVoteDependsOnTheLeaderAndNotOnTheVote() {
    RaftRequest request = vote(RequestKind.PRE_VOTE, 2, "1");
    assertThat(request.decisionOf(node(PeerRole.FOLLOWER, 2, "c", "1")).accepted()).isTrue();
    PeerState hearing =
        new PeerState("a", PeerRole.FOLLOWER, 1, "", "c", TermLog.of(terms("1")), 1, VOTERS);
    assertThat(request.decisionOf(hearing).rule()).isEqualTo(RaftRule.LEADER_LEASE);
  }

  @Test
  void aSnapshotStandsForTheEndOfAnEmptyLog() {
    PeerState compacted =
        new PeerState(
            "a",
            PeerRole.FOLLOWER,
            2,
            "",
            "",
            new TermLog(new LogPosition(3, 2), List.of(), 3),
            3,
            VOTERS);
    assertThat(append(2, "112", "2").decisionOf(compacted).rule()).isEqualTo(RaftRule.MATCHING_LOG);
    assertThat(append(2, "11", "2").decisionOf(compacted).rule())
        .isEqualTo(RaftRule.COMPACTED_ENTRY);
    assertThat(vote(RequestKind.VOTE, 3, "1111").decisionOf(compacted).sentence("a"))
        .isEqualTo(
            "a refuses to vote for b, whose log is older: its own log ends at entry 3 of term 2, and b's at entry 4 of term 1 (Raft 5.4.1)");
  }

  @ParameterizedTest
  @EnumSource(RequestKind.class)
  void aReplyThatThePaperTreatsDifferentlyDoesNotCiteThePaper(RequestKind kind) {
    for (PeerRole role : PeerRole.values()) {
      PeerState node = node(role, 4, "a", "1");
      for (long asked = 3; asked <= 4; asked++) {
        for (long answered = asked; answered <= 5; answered++) {
          RaftReply reply = new RaftReply(vote(kind, asked, "1"), "c", answered, false);
          RaftDecision real =
              kind.isElection()
                  ? VoteRules.onReply(node, reply, Set.of("a"))
                  : CommitRules.onReply(node, reply, Map.of());
          RaftRule paper =
              kind.isElection()
                  ? PaperRules.onVoteReply(node, reply, Set.of("a"))
                  : PaperRules.onAppendReply(node, reply, Map.of());
          assertThat(paper == RaftRule.HIGHER_TERM).isEqualTo(answered == 5);
          assertThat(real)
              .as("%s gets %s", role, reply)
              .matches(
                  decision -> decision.rule() == paper || !decision.source().startsWith("Raft"));
        }
      }
    }
  }

  @Test
  void aQueuedReplyWithAHigherTermDeposesTheLeaderInItsTurn() {
    RaftReply yes = new RaftReply(append(4, "1", "4"), "b", 4, true);
    RaftReply no = new RaftReply(append(4, "14", "4"), "b", 5, false);
    List<RaftReply> batch = ReplyOrderRules.batch(yes, List.of(no, yes));
    assertThat(batch).containsExactly(yes, no);
    assertThat(
            ReplyOrderRules.onBatch(node(PeerRole.LEADER, 4, "a", "144"), batch, Map.of())
                .sentence("a"))
        .contains("a steps down", "had arrived earlier");
  }
}
