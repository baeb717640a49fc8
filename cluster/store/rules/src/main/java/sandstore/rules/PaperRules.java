// SPDX-License-Identifier: Apache-2.0
package sandstore.rules;

import java.util.Map;
import java.util.Set;

/**
 * Which rule decides in Raft as it was published: in Figures 2 and 13 of the paper and, where they
 * are silent, in Ongaro's TLA+ specification. Pre-votes and transfers follow the thesis. A quiz
 * accepts these answers even if SOFAJRaft does something else.
 */
public final class PaperRules {
  private PaperRules() {}

  /** The rule for a request. */
  public static RaftRule onRequest(PeerState node, RaftRequest request) {
    RaftRule rule = request.decisionOf(node).rule();
    return switch (rule) {
      case REPEATED_VOTE -> RaftRule.OLDER_LOG;
      case KNOWN_SNAPSHOT, NEWER_SNAPSHOT ->
          node.log().has(request.position()) ? RaftRule.KNOWN_SNAPSHOT : RaftRule.NEWER_SNAPSHOT;
      default -> rule;
    };
  }

  /**
   * The rule for the reply to a vote request or a pre-vote.
   *
   * @param counted the voters that have said yes before, including the node itself
   */
  public static RaftRule onVoteReply(PeerState node, RaftReply reply, Set<String> counted) {
    if (reply.term() > node.term()) {
      return RaftRule.HIGHER_TERM;
    }
    return reply.request().kind() == RequestKind.VOTE && handles(node, reply) && !reply.accepted()
        ? RaftRule.TOO_FEW_VOTES
        : VoteRules.onReply(node, reply, counted).rule();
  }

  /**
   * The rule for the reply to a leader's request.
   *
   * @param matches the last entry that each other voter has confirmed before this reply
   */
  public static RaftRule onAppendReply(PeerState node, RaftReply reply, Map<String, Long> matches) {
    if (reply.term() > node.term()) {
      return RaftRule.HIGHER_TERM;
    }
    if (reply.isError()) {
      return RaftRule.ERROR_REPLY;
    }
    if (!handles(node, reply)) {
      return RaftRule.LATE_REPLY;
    }
    if (reply.request().kind() == RequestKind.TIMEOUT_NOW) {
      return RaftRule.LEADERSHIP_TRANSFER;
    }
    if (!reply.accepted()) {
      return RaftRule.RETRY_EARLIER;
    }
    Map<String, Long> after = CommitRules.withWholeLog(node, matches);
    after.merge(reply.sender(), reply.request().lastIndex(), Math::max);
    return CommitRules.commit(node, after).rule();
  }

  /** The specification compares the term of the reply. It does not know the term of the request. */
  static boolean handles(PeerState node, RaftReply reply) {
    return reply.term() == node.term()
        && node.role()
            == (reply.request().kind().isElection() ? PeerRole.CANDIDATE : PeerRole.LEADER);
  }
}
