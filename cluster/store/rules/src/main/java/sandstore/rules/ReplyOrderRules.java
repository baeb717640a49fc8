// SPDX-License-Identifier: Apache-2.0
package sandstore.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * SOFAJRaft's leader handles the replies of a follower in the order of its requests. The paper's
 * leader handles each reply when it arrives. Both are safe, because the network may delay or lose
 * any reply.
 */
public final class ReplyOrderRules {
  private ReplyOrderRules() {}

  /** The reply has overtaken the reply to an earlier request. */
  public static RaftDecision queued(RaftReply reply) {
    return RaftDecision.no(
        RaftRule.QUEUED_REPLY,
        "queues " + subject(reply),
        "it handles replies in the order of its requests, and an earlier request to "
            + reply.sender()
            + " has no reply yet");
  }

  /** After a refusal or a timeout, the leader abandons all its open requests to that follower. */
  public static RaftDecision abandoned(RaftReply reply) {
    return RaftDecision.no(
        RaftRule.ABANDONED_REQUEST,
        "ignores " + subject(reply),
        "it has started over with " + reply.sender() + " since it sent that request");
  }

  private static String subject(RaftReply reply) {
    return "the reply of "
        + reply.sender()
        + (reply.term() > reply.request().term()
            ? ", although it has the higher term " + reply.term()
            : "");
  }

  /**
   * The replies that the leader handles in one go, in their order. A refusal is the last one.
   *
   * @param queued the replies that have waited only for this one
   */
  public static List<RaftReply> batch(RaftReply reply, List<RaftReply> queued) {
    List<RaftReply> batch = new ArrayList<>(List.of(reply));
    for (int i = 0; i < queued.size() && batch.get(i).accepted(); i++) {
      batch.add(queued.get(i));
    }
    return batch;
  }

  /**
   * Handles a {@link #batch}.
   *
   * @param matches as for {@link CommitRules#onReply}, with all replies of the batch
   */
  public static RaftDecision onBatch(
      PeerState leader, List<RaftReply> batch, Map<String, Long> matches) {
    int queued = batch.size() - 1;
    RaftDecision last = CommitRules.onReply(leader, batch.get(queued), matches);
    if (queued == 0) {
      return last;
    }
    RaftDecision decision =
        last.rule() == RaftRule.HIGHER_TERM
            ? last
            : CommitRules.onReply(leader, batch.get(0), matches);
    return decision.adding(
        "it has now also handled "
            + (queued == 1 ? "the reply" : queued + " replies")
            + " that had arrived earlier");
  }
}
