// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.mutation;

import java.util.Map;
import sandstore.rules.PeerRole;

/**
 * The pipelined Raft with batches of 2 and a pre-vote (thesis 9.6), whose messages name the next
 * term.
 */
class PreVoteRaft extends PipelinedRaft {
  private static final Map<String, Integer> MARK = Map.of("preVote", 1);

  PreVoteRaft() {
    batch = 2;
  }

  @Override
  void onTimeout() {
    role = PeerRole.FOLLOWER;
    preVoting = true;
    votes.clear();
    votes.add(name);
    peers.forEach(peer -> sendVote(peer, term + 1, log.size(), termAt(log.size()), MARK));
  }

  @Override
  boolean isCurrent(Received message) {
    preVoting &= message.term() <= term;
    return super.isCurrent(message);
  }

  @Override
  void onVote(Received request) {
    if (request.number("preVote") == 0) {
      super.onVote(request);
      return;
    }
    boolean granted = request.term() > term && isUpToDate(request);
    sendVoteReply(request.from(), granted ? request.term() : term, granted, MARK);
  }

  @Override
  void onVoteReply(Received reply) {
    if (reply.number("preVote") == 0 || !reply.accepted()) {
      super.onVoteReply(reply);
    } else if (preVoting && reply.term() == term + 1) {
      votes.add(reply.from());
      if (2 * votes.size() > size) {
        preVoting = false;
        super.onTimeout();
      }
    }
  }

  /** A pre-vote raises no term, so only this reply can depose an old leader. */
  @Override
  void onAppend(Received request) {
    if (request.term() < term) {
      sendAppendReply(request.from(), false, Map.of("retryIndex", 1));
    }
    super.onAppend(request);
  }
}
