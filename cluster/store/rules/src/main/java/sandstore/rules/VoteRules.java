// SPDX-License-Identifier: Apache-2.0
package sandstore.rules;

import java.util.Set;
import java.util.TreeSet;

/** Elections: who gets a vote, and who wins (Raft 5.2 and 5.4.1). */
public final class VoteRules {
  private VoteRules() {}

  static RaftDecision onVote(PeerState node, RaftRequest request) {
    String candidate = request.sender();
    String refusal = "refuses to vote for " + candidate;
    if (request.term() < node.term()) {
      return TermRules.staleRequest(node, request, refusal);
    }
    // A vote belongs to one term. In a higher term, the node is free to vote again.
    String vote = request.term() == node.term() ? node.votedFor() : "";
    if (!vote.isEmpty() && !vote.equals(candidate)) {
      return RaftDecision.no(
          RaftRule.ONE_VOTE_PER_TERM,
          refusal,
          "it has already voted for "
              + (vote.equals(node.name()) ? "itself" : vote)
              + " in term "
              + node.term());
    }
    if (!request.position().isOlderThan(node.log().end())) {
      return RaftDecision.yes(
          RaftRule.UP_TO_DATE_LOG,
          "votes for " + candidate,
          "it has given no other vote in term " + request.term() + "; " + logEnds(node, request));
    }
    return vote.isEmpty()
        ? RaftDecision.no(
            RaftRule.OLDER_LOG, refusal + ", whose log is older", logEnds(node, request))
        : RaftDecision.yes(
            RaftRule.REPEATED_VOTE,
            "repeats its vote for " + candidate,
            "it gave that vote earlier in term " + node.term());
  }

  /** A pre-vote asks "would you vote for me?". It changes neither term nor vote. */
  static RaftDecision onPreVote(PeerState node, RaftRequest request) {
    String candidate = request.sender();
    String refusal = "would not vote for " + candidate;
    if (!node.voters().contains(candidate)) {
      return RaftDecision.no(
          RaftRule.UNKNOWN_CANDIDATE,
          refusal,
          candidate + " is not among the voters that it knows");
    }
    if (!node.heardLeader().isEmpty()) {
      return RaftDecision.no(
          RaftRule.LEADER_LEASE,
          refusal,
          node.heardLeader().equals(node.name())
              ? "it leads, and a majority still answers it"
              : "it has heard the leader " + node.heardLeader() + " within the election timeout");
    }
    if (request.term() < node.term()) {
      return TermRules.staleRequest(node, request, refusal).citing(RaftRule.PRE_VOTE.source());
    }
    return request.position().isOlderThan(node.log().end())
        ? RaftDecision.no(
            RaftRule.OLDER_LOG, refusal + ", whose log is older", logEnds(node, request))
        : RaftDecision.yes(
            RaftRule.PRE_VOTE,
            "would vote for " + candidate,
            "it hears no leader; " + logEnds(node, request));
  }

  private static String logEnds(PeerState node, RaftRequest request) {
    LogPosition own = node.log().end();
    LogPosition other = request.position();
    if (own.index() == other.index() && own.term() == other.term()) {
      return own.index() == 0 ? "both logs are empty" : "both logs end at " + own;
    }
    return "its own log ends at " + own + ", and " + request.sender() + "'s at " + other;
  }

  /** A leader hands over by asking a follower to start an election at once. */
  static RaftDecision onTimeoutNow(PeerState node, RaftRequest request) {
    String refusal = "starts no election";
    if (request.term() < node.term()) {
      return TermRules.staleRequest(node, request, refusal);
    }
    return request.term() == node.term() && node.role() == PeerRole.FOLLOWER
        ? RaftDecision.yes(
            RaftRule.LEADERSHIP_TRANSFER,
            "starts an election at once",
            request.sender() + ", the leader of its term " + node.term() + ", hands over to it")
        : RaftDecision.no(
                RaftRule.LEADERSHIP_TRANSFER,
                refusal,
                "it was not a follower in term " + request.term())
            .citing("transfer check, added by JRaft");
  }

  /**
   * Counts the reply to a vote request or a pre-vote.
   *
   * @param counted the voters whose yes the node has counted so far, itself included
   */
  public static RaftDecision onReply(PeerState node, RaftReply reply, Set<String> counted) {
    boolean preVote = reply.request().kind() == RequestKind.PRE_VOTE;
    boolean stillAsks =
        preVote
            ? node.role() == PeerRole.FOLLOWER && reply.request().term() == node.term() + 1
            : node.role() == PeerRole.CANDIDATE && reply.request().term() == node.term();
    if (!stillAsks) {
      return TermRules.lateReply(node, reply);
    }
    if (reply.isError()) {
      return TermRules.errorReply(reply);
    }
    if (reply.term() > node.term()) {
      return TermRules.higherTerm(node, reply.sender(), reply.term());
    }
    Set<String> votes = new TreeSet<>(counted);
    if (reply.accepted()) {
      votes.add(reply.sender());
    }
    String tally =
        (preVote ? "it has the pre-vote" : "it has the vote")
            + (votes.size() == 1 ? " of " : "s of ")
            + String.join(", ", votes)
            + ", and needs "
            + node.majority()
            + " of "
            + node.voters().size();
    if (votes.size() < node.majority()) {
      return new RaftDecision(
          preVote ? RaftRule.TOO_FEW_PRE_VOTES : RaftRule.TOO_FEW_VOTES,
          reply.accepted(),
          preVote ? "starts no election yet" : "remains a candidate",
          tally);
    }
    return preVote
        ? RaftDecision.yes(RaftRule.PRE_VOTE_MAJORITY, "starts an election", tally)
        : RaftDecision.yes(RaftRule.MAJORITY_OF_VOTES, "wins term " + node.term(), tally);
  }
}
