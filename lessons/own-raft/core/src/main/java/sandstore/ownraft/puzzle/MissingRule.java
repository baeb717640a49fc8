// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.puzzle;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.ownraft.search.RaftMove;
import sandstore.ownraft.search.RaftProperty;

/** The puzzles. Each removes one rule from a Raft of three nodes. */
public enum MissingRule {
  NO_VOTE_LIMIT(
      "This Raft lets a node vote more than once in a term.",
      RaftProperty.ELECTION_SAFETY,
      "Let two nodes time out before any message arrives. Then both ask the third node.",
      "Any two majorities share a node. If that node votes only once, a term has at most one leader (Raft 5.2).",
      """
      timeout node1, timeout node3, deliver RequestVote node1 node2, deliver RequestVote node3 node2,
      deliver RequestVoteReply node2 node1, deliver RequestVoteReply node2 node3
      """),
  NO_SAVED_VOTE(
      "This Raft does not write its vote to disk.",
      RaftProperty.ELECTION_SAFETY,
      "Two candidates of one term ask the same voter. What does that voter remember after a restart?",
      "A vote is a promise, so it must be on disk before the reply leaves (Raft Figure 2).",
      """
      timeout node1, timeout node3, deliver RequestVote node1 node2, restart node2, deliver RequestVote node3 node2,
      deliver RequestVoteReply node2 node1, deliver RequestVoteReply node2 node3
      """),
  NO_ELECTION_RESTRICTION(
      "This Raft votes without comparing logs.",
      RaftProperty.LEADER_COMPLETENESS,
      "Elect a leader with one follower, and commit a write with the other. Then let the first follower time out.",
      "Each majority has a node with the committed entry, and that node must refuse an older log (Raft 5.4.1).",
      """
      timeout node1, deliver RequestVote node1 node3, deliver RequestVoteReply node3 node1,
      propose node1, deliver AppendEntries node1 node2, deliver AppendEntriesReply node2 node1,
      timeout node3, deliver RequestVote node3 node2, deliver RequestVoteReply node2 node3
      """),
  NO_CONFLICT_CHECK(
      "This Raft's followers cut their log at each request, even without a conflict.",
      RaftProperty.LEADER_COMPLETENESS,
      "Send a heartbeat before the write, and deliver it after the write. Then that follower can win an election.",
      "An old request can arrive late. So a follower removes entries only if they conflict with new ones (Raft 5.3).",
      """
      timeout node1, deliver RequestVote node1 node2, deliver RequestVoteReply node2 node1, heartbeat node1,
      propose node1, deliver AppendEntries node1 node2 2, deliver AppendEntriesReply node2 node1,
      deliver AppendEntries node1 node2 1, timeout node2, deliver RequestVote node2 node3, deliver RequestVoteReply node3 node2
      """),
  NO_COMMIT_RESTRICTION(
      "This Raft commits an entry of an earlier term as soon as a majority has it.",
      RaftProperty.LEADER_COMPLETENESS,
      "Give two leaders one write each, and copy neither. Elect the first again, let it copy its write, and then elect the second.",
      "A log that ends in a later term can still win. So a leader counts copies only for its own term (Raft 5.4.2, Figure 8).",
      """
      timeout node1, deliver RequestVote node1 node3, deliver RequestVoteReply node3 node1, propose node1,
      timeout node3, deliver RequestVote node3 node2, deliver RequestVoteReply node2 node3, propose node3,
      deliver RequestVote node3 node1, timeout node1, deliver RequestVote node1 node2 2, deliver RequestVoteReply node2 node1,
      heartbeat node1, deliver AppendEntries node1 node2 2, deliver AppendEntriesReply node2 node1,
      deliver RequestVote node1 node3 2, timeout node3, deliver RequestVote node3 node2 2, deliver RequestVoteReply node2 node3 2
      """);

  private final String flaw;
  private final RaftProperty target;
  private final String hint;
  private final String recap;
  private final String solution;

  MissingRule(String flaw, RaftProperty target, String hint, String recap, String solution) {
    this.flaw = flaw;
    this.target = target;
    this.hint = hint;
    this.recap = recap;
    this.solution = solution;
  }

  /** Finds a puzzle by a name such as {@code no-vote-limit}. */
  public static Optional<MissingRule> named(String name) {
    return Stream.of(values()).filter(rule -> rule.toString().equals(name)).findFirst();
  }

  /** One sentence about the missing rule. */
  public String flaw() {
    return flaw;
  }

  /** A question for the list of exercises. */
  public String subject() {
    return switch (this) {
      case NO_VOTE_LIMIT -> "Why only one vote in each term?";
      case NO_SAVED_VOTE -> "Why must a vote be on disk?";
      case NO_ELECTION_RESTRICTION -> "Why does a voter compare logs?";
      case NO_CONFLICT_CHECK -> "When may a follower remove entries?";
      case NO_COMMIT_RESTRICTION -> "Why is a majority of copies not enough?";
    };
  }

  /** What the player must achieve. */
  public String goal() {
    return target == RaftProperty.ELECTION_SAFETY
        ? "Elect two leaders in one term."
        : "Lose a committed write: elect a leader that lacks it.";
  }

  RaftProperty target() {
    return target;
  }

  public String hint() {
    return hint;
  }

  /** Why Raft has the rule. */
  public String recap() {
    return recap;
  }

  /** The shortest known solution. Its length is the par. */
  public List<RaftMove> solution() {
    return Splitter.on(',')
        .splitToStream(solution)
        .map(move -> RaftMove.parse(move).orElseThrow())
        .toList();
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
