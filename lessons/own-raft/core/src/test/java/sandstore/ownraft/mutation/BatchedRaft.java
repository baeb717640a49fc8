// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.mutation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.rules.PeerRole;

/**
 * The election of the pipelined Raft, with its empty entry. The leader sends 16 entries, and waits
 * for the reply. At a refusal, it goes back to its own last entry of the follower's term. The
 * fields of the replies have names that the lab does not know.
 */
class BatchedRaft extends PipelinedRaft {
  private static final int BATCH = 16;

  @Override
  void replicate(String peer) {
    int previous = nextIndex.get(peer) - 1;
    int last = Math.min(log.size(), previous + BATCH);
    sendAppend(peer, previous, termAt(previous), log.subList(previous, last), commitIndex);
  }

  @Override
  void onAppend(Received request) {
    if (!isCurrent(request)) {
      sendAppendReply(request.from(), false, Map.of());
      return;
    }
    role = PeerRole.FOLLOWER;
    int index = request.index();
    int found = index > log.size() ? 0 : termAt(index);
    if (found != request.logTerm()) {
      sendAppendReply(request.from(), false, Map.of("clash", found, "resume", retryIndex(index)));
      return;
    }
    for (ProgramEntry entry : request.entries()) {
      index++;
      if (index <= log.size() && termAt(index) != entry.term()) {
        log.subList(index - 1, log.size()).clear();
      }
      if (index > log.size()) {
        log.add(entry);
      }
    }
    commitIndex = Math.max(commitIndex, Math.min(request.leaderCommit(), index));
    sendAppendReply(request.from(), true, Map.of("stored", index));
  }

  @Override
  void onAppendReply(Received reply) {
    if (!isCurrent(reply) || role != PeerRole.LEADER) {
      return;
    }
    String peer = reply.from();
    int matched = matchIndex.get(peer);
    if (!reply.accepted()) {
      int retry = reply.number("resume");
      for (int index = 1; index <= log.size(); index++) {
        if (termAt(index) == reply.number("clash")) {
          retry = index + 1;
        }
      }
      nextIndex.put(peer, Math.max(matched + 1, Math.min(nextIndex.get(peer), retry)));
      replicate(peer);
    } else if (reply.number("stored") > matched) {
      matchIndex.put(peer, reply.number("stored"));
      nextIndex.put(peer, reply.number("stored") + 1);
      commitMedian();
      if (nextIndex.get(peer) <= log.size()) {
        replicate(peer);
      }
    }
  }

  void commitMedian() {
    List<Integer> lengths = new ArrayList<>(matchIndex.values());
    lengths.add(log.size());
    Collections.sort(lengths);
    int stored = lengths.get((size - 1) / 2);
    if (stored > commitIndex && termAt(stored) == term) {
      commitIndex = stored;
    }
  }
}
