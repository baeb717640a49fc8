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

  /** A reply does not count if the node has left the term or the role in which it asked. */
  static RaftDecision lateReply(PeerState node, RaftReply reply) {
    return RaftDecision.no(
        RaftRule.LATE_REPLY,
        "ignores the reply of " + reply.sender(),
        "its request was for term "
            + reply.request().term()
            + ", and it is now "
            + (node.role() == PeerRole.LEADER ? "the " : "a ")
            + node.role().name().toLowerCase(Locale.ROOT)
            + " in term "
            + node.term());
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
