// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.mutation;

import java.util.Map;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.rules.PeerRole;

/**
 * The election of the plain Raft, without an empty entry. The leader sends one entry, and only at a
 * heartbeat. A follower that refuses removes the conflicting entries, and names the end of its log.
 */
class OneEntryRaft extends PlainRaft {
  @Override
  void replicate(String peer) {
    int previous = nextIndex.get(peer) - 1;
    int last = Math.min(log.size(), previous + 1);
    sendAppend(peer, previous, termAt(previous), log.subList(previous, last), commitIndex);
  }

  @Override
  void onProposal(long id) {
    log.add(new ProgramEntry(term, id));
  }

  @Override
  void onAppend(Received request) {
    followHigherTerm(request);
    if (request.term() < term) {
      sendAppendReply(request.from(), false, Map.of("length", log.size()));
      return;
    }
    role = PeerRole.FOLLOWER;
    int index = request.index();
    if (termAt(index) != request.logTerm()) {
      removeFrom(index);
      sendAppendReply(request.from(), false, Map.of("length", log.size()));
      return;
    }
    if (!request.entries().isEmpty()) {
      index++;
      if (termAt(index) != request.entries().get(0).term()) {
        removeFrom(index);
        log.addAll(request.entries());
      }
    }
    if (request.leaderCommit() > commitIndex && index > commitIndex) {
      commitIndex = Math.min(request.leaderCommit(), index);
    }
    sendAppendReply(request.from(), true, Map.of("matchIndex", index));
  }

  void removeFrom(int index) {
    while (log.size() >= index) {
      log.remove(log.size() - 1);
    }
  }

  @Override
  void onAppendReply(Received reply) {
    followHigherTerm(reply);
    if (role != PeerRole.LEADER || reply.term() != term) {
      return;
    }
    String peer = reply.from();
    if (!reply.accepted()) {
      nextIndex.put(peer, Math.min(nextIndex.get(peer), reply.number("length") + 1));
      return;
    }
    int index = Math.max(matchIndex.getOrDefault(peer, 0), reply.number("matchIndex"));
    matchIndex.put(peer, index);
    nextIndex.put(peer, index + 1);
    long copies = matchIndex.values().stream().filter(matched -> matched >= index).count() + 1;
    if (2 * copies > size && termAt(index) == term) {
      commitIndex = Math.max(commitIndex, index);
    }
  }
}
