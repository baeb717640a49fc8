// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.paper;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramInput;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.Transition;
import sandstore.rules.PeerRole;

/**
 * What the replies of its present term have proved to a node. The lab computes it without the
 * program's variables. Immutable.
 *
 * @param votes with the node's own, if it has started an election
 * @param confirmed for each follower, the last entry that it has confirmed
 */
public record ReceivedReplies(PSet<String> votes, PMap<String, Long> confirmed) {
  /** After a start, and in a new term. */
  public static final ReceivedReplies NONE =
      new ReceivedReplies(HashTreePSet.empty(), HashTreePMap.empty());

  /** The last entry that this follower has confirmed; 0 if there is none. */
  public long confirmedBy(String follower) {
    return confirmed.getOrDefault(follower, 0L);
  }

  /** The leader, and the followers that have confirmed this entry. */
  List<String> holders(HostedNode leader, long index) {
    return leader.nodes().stream()
        .filter(node -> node.equals(leader.name()) || confirmedBy(node) >= index)
        .toList();
  }

  ReceivedReplies after(Transition step, @Nullable ObservedStep origin) {
    HostedNode node = step.after();
    if (node.term() != step.before().term()) {
      return node.role() == PeerRole.FOLLOWER
          ? NONE
          : new ReceivedReplies(NONE.votes.plus(node.name()), NONE.confirmed);
    }
    if (step.input().kind() == ProgramInput.Kind.RESTART) {
      return NONE;
    }
    ProgramMessage reply = step.input().message();
    if (reply == null
        || origin == null
        || !reply.accepted()
        || reply.term() != node.term()
        || origin.isPreVote(reply)) {
      return this;
    }
    return reply.type() == ProgramMessage.Type.VOTE_REPLY
        ? new ReceivedReplies(votes.plus(reply.from()), confirmed)
        : new ReceivedReplies(
            votes,
            confirmed.plus(
                reply.from(), Math.max(confirmedBy(reply.from()), origin.verifiedIndex())));
  }
}
