// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.mutation;

import sandstore.ownraft.contract.ProgramEntry;
import sandstore.rules.PeerRole;

/**
 * The Raft with a pre-vote, whose leader needs the replies of a majority in each heartbeat
 * interval. A leader, and a follower that has heard it since its last timeout, ignore pre-votes
 * (thesis 9.6).
 */
class StickyRaft extends PreVoteRaft {
  private static final String HEARD = "heard";

  @Override
  void onTimeout() {
    counters.clear();
    super.onTimeout();
  }

  @Override
  void onHeartbeat() {
    boolean hasQuorum = 2 * (peers.stream().filter(counters::containsKey).count() + 1) > size;
    counters.clear();
    if (hasQuorum) {
      super.onHeartbeat();
    } else {
      role = PeerRole.FOLLOWER;
    }
  }

  @Override
  void onProposal(long id) {
    log.add(new ProgramEntry(term, id));
    peers.forEach(this::replicate);
  }

  @Override
  void onVote(Received request) {
    if (request.number("preVote") == 0
        || !(role == PeerRole.LEADER || counters.containsKey(HEARD))) {
      super.onVote(request);
    }
  }

  @Override
  void onAppend(Received request) {
    if (request.term() >= term) {
      counters.put(HEARD, 1);
    }
    super.onAppend(request);
  }

  @Override
  void onAppendReply(Received reply) {
    if (role == PeerRole.LEADER && reply.term() == term) {
      counters.put(reply.from(), 1);
    }
    super.onAppendReply(reply);
  }
}
