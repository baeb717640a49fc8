// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.mutation;

import sandstore.ownraft.contract.ProgramEntry;
import sandstore.rules.PeerRole;

/**
 * The plain Raft, whose leader has a lease of three heartbeats from each reply. It steps down
 * without the leases of a majority (thesis 6.2).
 */
class LeaseRaft extends PlainRaft {
  private static final int LEASE = 3;

  @Override
  void onTimeout() {
    counters.clear();
    super.onTimeout();
  }

  @Override
  void onHeartbeat() {
    int leases = 1;
    for (String peer : peers) {
      counters.put(peer, Math.min(count(peer), LEASE + 1));
      leases += counters.get(peer) <= LEASE ? 1 : 0;
    }
    if (2 * leases > size) {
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
  void onAppendReply(Received reply) {
    if (role == PeerRole.LEADER && reply.term() == term) {
      counters.remove(reply.from());
    }
    super.onAppendReply(reply);
  }
}
