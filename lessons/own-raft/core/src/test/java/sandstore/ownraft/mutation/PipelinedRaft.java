// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.mutation;

import java.util.Map;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.rules.PeerRole;

/**
 * A leader begins with an empty entry, sends batches of 100 without waiting for replies, and goes
 * back by a whole term at a refusal. Messages of earlier terms get no reply.
 */
class PipelinedRaft extends RaftSkeleton {
  int batch = 100;

  int termAt(int index) {
    return index == 0 ? 0 : (int) log.get(index - 1).term();
  }

  boolean isCurrent(Received message) {
    if (message.term() > term) {
      term = message.term();
      votedFor = "";
      role = PeerRole.FOLLOWER;
    }
    return message.term() == term;
  }

  boolean isUpToDate(Received request) {
    int lastTerm = termAt(log.size());
    return request.logTerm() == lastTerm
        ? request.index() >= log.size()
        : request.logTerm() > lastTerm;
  }

  void replicate(String peer) {
    int previous = nextIndex.get(peer) - 1;
    int last = Math.min(log.size(), previous + batch);
    sendAppend(peer, previous, termAt(previous), log.subList(previous, last), commitIndex);
    nextIndex.put(peer, last + 1);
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
    if (isCurrent(request)) {
      boolean granted = votedFor.isEmpty() && isUpToDate(request);
      if (granted) {
        votedFor = request.from();
      }
      sendVoteReply(request.from(), term, votedFor.equals(request.from()), Map.of());
    }
  }

  @Override
  void onVoteReply(Received reply) {
    if (isCurrent(reply) && role == PeerRole.CANDIDATE && reply.accepted()) {
      votes.add(reply.from());
      if (2 * votes.size() > size) {
        role = PeerRole.LEADER;
        for (String peer : peers) {
          nextIndex.put(peer, log.size() + 1);
          matchIndex.put(peer, 0);
        }
        onProposal(ProgramEntry.NO_OP);
      }
    }
  }

  @Override
  void onAppend(Received request) {
    if (!isCurrent(request)) {
      return;
    }
    role = PeerRole.FOLLOWER;
    int index = request.index();
    if (index > log.size() || termAt(index) != request.logTerm()) {
      sendAppendReply(request.from(), false, Map.of("retryIndex", retryIndex(index)));
      return;
    }
    for (ProgramEntry entry : request.entries()) {
      if (index < log.size() && termAt(index + 1) != entry.term()) {
        log.subList(index, log.size()).clear();
      }
      if (index == log.size()) {
        log.add(entry);
      }
      index++;
    }
    if (request.leaderCommit() > commitIndex) {
      commitIndex = Math.min(request.leaderCommit(), index);
    }
    sendAppendReply(request.from(), true, Map.of("matchIndex", index));
  }

  /** The entry after the log, or the first one of the conflicting term. */
  int retryIndex(int refused) {
    if (refused > log.size()) {
      return log.size() + 1;
    }
    int first = refused;
    while (termAt(first - 1) == termAt(refused)) {
      first--;
    }
    return first;
  }

  @Override
  void onAppendReply(Received reply) {
    if (!isCurrent(reply) || role != PeerRole.LEADER) {
      return;
    }
    String peer = reply.from();
    if (reply.accepted()) {
      matchIndex.put(peer, Math.max(matchIndex.get(peer), reply.number("matchIndex")));
      advanceCommit();
    } else {
      nextIndex.put(peer, reply.number("retryIndex"));
    }
    if (nextIndex.get(peer) <= log.size()) {
      replicate(peer);
    }
  }

  void advanceCommit() {
    for (int index = log.size(); index > commitIndex && termAt(index) == term; index--) {
      int copies = 1;
      for (int matched : matchIndex.values()) {
        if (matched >= index) {
          copies++;
        }
      }
      if (2 * copies > size) {
        commitIndex = index;
      }
    }
  }
}
