// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.mutation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.rules.PeerRole;

/** Figure 2 of the paper. The leader sends all entries, and goes back one entry at each refusal. */
class PlainRaft extends RaftSkeleton {
  int termAt(int index) {
    return index >= 1 && index <= log.size() ? (int) log.get(index - 1).term() : 0;
  }

  void followHigherTerm(Received message) {
    if (message.term() > term) {
      term = message.term();
      votedFor = "";
      role = PeerRole.FOLLOWER;
    }
  }

  void replicate(String peer) {
    int previous = nextIndex.get(peer) - 1;
    sendAppend(peer, previous, termAt(previous), log.subList(previous, log.size()), commitIndex);
  }

  @Override
  void onTimeout() {
    term++;
    votedFor = name;
    role = PeerRole.CANDIDATE;
    votes.clear();
    votes.add(name);
    for (String peer : peers) {
      sendVote(peer, term, log.size(), termAt(log.size()), Map.of());
    }
  }

  @Override
  void onHeartbeat() {
    for (String peer : peers) {
      replicate(peer);
    }
  }

  @Override
  void onProposal(long id) {
    log.add(new ProgramEntry(term, id));
    onHeartbeat();
  }

  @Override
  void onVote(Received request) {
    followHigherTerm(request);
    int lastTerm = termAt(log.size());
    boolean upToDate =
        request.logTerm() > lastTerm
            || (request.logTerm() == lastTerm && request.index() >= log.size());
    boolean free = votedFor.isEmpty() || votedFor.equals(request.from());
    boolean granted = request.term() == term && free && upToDate;
    if (granted) {
      votedFor = request.from();
    }
    sendVoteReply(request.from(), term, granted, Map.of());
  }

  @Override
  void onVoteReply(Received reply) {
    followHigherTerm(reply);
    if (role != PeerRole.CANDIDATE || reply.term() != term || !reply.accepted()) {
      return;
    }
    votes.add(reply.from());
    if (votes.size() > size / 2) {
      role = PeerRole.LEADER;
      matchIndex.clear();
      for (String peer : peers) {
        nextIndex.put(peer, log.size() + 1);
      }
      onHeartbeat();
    }
  }

  @Override
  void onAppend(Received request) {
    followHigherTerm(request);
    if (request.term() < term) {
      sendAppendReply(request.from(), false, Map.of());
      return;
    }
    role = PeerRole.FOLLOWER;
    int index = request.index();
    if (termAt(index) != request.logTerm()) {
      sendAppendReply(request.from(), false, Map.of());
      return;
    }
    for (ProgramEntry entry : request.entries()) {
      index++;
      if (termAt(index) != entry.term()) {
        log.subList(index - 1, log.size()).clear();
        log.add(entry);
      }
    }
    commitIndex = Math.max(commitIndex, Math.min(request.leaderCommit(), index));
    sendAppendReply(request.from(), true, Map.of("matchIndex", index));
  }

  @Override
  void onAppendReply(Received reply) {
    followHigherTerm(reply);
    if (role != PeerRole.LEADER || reply.term() != term) {
      return;
    }
    String peer = reply.from();
    if (!reply.accepted()) {
      nextIndex.put(peer, Math.max(1, nextIndex.get(peer) - 1));
      replicate(peer);
      return;
    }
    matchIndex.put(peer, Math.max(matchIndex.getOrDefault(peer, 0), reply.number("matchIndex")));
    nextIndex.put(peer, matchIndex.get(peer) + 1);
    List<Integer> lengths = new ArrayList<>(List.of(log.size()));
    for (String other : peers) {
      lengths.add(matchIndex.getOrDefault(other, 0));
    }
    Collections.sort(lengths);
    int stored = lengths.get((size - 1) / 2);
    if (stored > commitIndex && termAt(stored) == term) {
      commitIndex = stored;
    }
  }
}
