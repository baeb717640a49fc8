// SPDX-License-Identifier: Apache-2.0
package sandstore.rules;

import java.util.Locale;

/** The rules that compare terms (Raft 5.1), and the other reasons for which a leader steps down. */
public final class TermRules {
  private TermRules() {}

  /** A request of an earlier term is refused, whatever it contains. */
  static RaftDecision staleRequest(PeerState node, RaftRequest request, String refusal) {
    return RaftDecision.no(
        RaftRule.STALE_TERM,
        refusal,
        "it is already in term " + node.term() + ", and the request is of term " + request.term());
  }

  /**
   * A reply does not count if the node has left the term or the role in which it asked. SOFAJRaft
   * checks that first, so it can miss a higher term.
   */
  static RaftDecision lateReply(PeerState node, RaftReply reply) {
    RaftRequest request = reply.request();
    String moved =
        "its request was for term "
            + request.term()
            + ", and it is now "
            + (node.role() == PeerRole.LEADER ? "the " : "a ")
            + node.role().name().toLowerCase(Locale.ROOT)
            + " in term "
            + node.term();
    if (reply.term() > node.term()) {
      return ignoredTerm(reply, moved);
    }
    RaftDecision late =
        RaftDecision.no(RaftRule.LATE_REPLY, "ignores the reply of " + reply.sender(), moved);
    if (request.kind() == RequestKind.PRE_VOTE) {
      return late.citing(RaftRule.PRE_VOTE.source());
    }
    if (request.kind() == RequestKind.TIMEOUT_NOW) {
      return late.citing(RaftRule.LEADERSHIP_TRANSFER.source());
    }
    if (PaperRules.handles(node, reply)) {
      return late.citing(
          "earlier request, JRaft's rule; the TLA+ specification would handle this refusal of the current term");
    }
    return request.kind() == RequestKind.VOTE && request.term() == node.term()
        ? late.citing(RaftRule.MAJORITY_OF_VOTES.source())
        : late;
  }

  /** This is safe, because it equals a lost reply. A later message brings the term again. */
  static RaftDecision ignoredTerm(RaftReply reply, String reason) {
    return RaftDecision.no(
        RaftRule.IGNORED_TERM,
        "ignores the reply of "
            + reply.sender()
            + ", although it has the higher term "
            + reply.term(),
        reason);
  }

  /** The paper has no errors. SOFAJRaft treats one like a lost reply. */
  static RaftDecision errorReply(RaftReply reply) {
    return RaftDecision.no(
        RaftRule.ERROR_REPLY,
        "treats its request to " + reply.sender() + " as lost",
        reply.sender() + " was busy or could not handle it");
  }

  /**
   * Only a node that has forgotten its vote can cause two leaders in one term. SOFAJRaft then
   * deposes both.
   */
  public static RaftDecision leaderConflict(RaftRequest request, String knownLeader) {
    return RaftDecision.no(
        RaftRule.LEADER_CONFLICT,
        "refuses the request of " + request.sender() + " and moves to term " + (request.term() + 1),
        "both "
            + knownLeader
            + " and "
            + request.sender()
            + " claim to lead term "
            + request.term());
  }

  /** A node that sees a higher term enters that term as a follower. */
  public static RaftDecision higherTerm(PeerState node, String sender, long term) {
    String action =
        switch (node.role()) {
          case LEADER -> "steps down";
          case CANDIDATE -> "gives up its election";
          case FOLLOWER -> "moves to term " + term;
        };
    return RaftDecision.no(
        RaftRule.HIGHER_TERM,
        action,
        "its term is " + node.term() + ", and " + sender + " has the higher term " + term);
  }

  /**
   * A leader steps down if no majority has answered it within an election timeout. It counts
   * itself.
   */
  public static RaftDecision lostMajority(int silent, int voters) {
    return RaftDecision.no(
        RaftRule.CHECK_QUORUM,
        "steps down",
        "it reaches "
            + (voters - silent)
            + " of "
            + voters
            + " voters, itself included, and needs "
            + (voters / 2 + 1));
  }
}
