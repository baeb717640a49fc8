// SPDX-License-Identifier: Apache-2.0
package sandstore.node.raft;

import com.alipay.sofa.jraft.core.DecisionInputs;
import com.alipay.sofa.jraft.core.NodeInternals;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import sandstore.node.journal.RecordLog;
import sandstore.proto.TermRun;
import sandstore.rules.LogPosition;
import sandstore.rules.PeerRole;
import sandstore.rules.PeerState;
import sandstore.rules.TermLog;

/** Reads the state of a running JRaft node in the form that the rules take. Thread-safe. */
record PeerStateReader(
    String name, NodeInternals internals, DecisionInputs inputs, RecordLog disk) {
  /**
   * The state of one moment.
   *
   * @param leader the leader of its term, however long it has been silent; empty if not known
   * @param changesVoters whether the node needs two majorities, which the rules do not explain
   */
  record Observed(
      PeerState state,
      String leader,
      Set<String> votes,
      Set<String> preVotes,
      boolean changesVoters) {}

  /**
   * Whether the request continues the log in the current term. It does not wait for the node's
   * lock.
   */
  boolean continuesLog(AppendEntriesRequest request) {
    return request.getTerm() == inputs.term()
        && disk.term(request.getPrevLogIndex()) == request.getPrevLogTerm()
        && (request.getEntriesCount() == 0
            || request.getPrevLogIndex() == internals.lastLogIndex());
  }

  /** Waits for the node's lock, so a network thread must not call it. */
  Observed read() {
    Lock lock = inputs.lock();
    lock.lock();
    try {
      NodeInternals.View view = internals.view();
      PeerRole role =
          switch (view.state()) {
            case STATE_LEADER, STATE_TRANSFERRING -> PeerRole.LEADER;
            case STATE_CANDIDATE -> PeerRole.CANDIDATE;
            default -> PeerRole.FOLLOWER;
          };
      String leader = inputs.hearsLeader() ? Peers.name(view.leader()) : "";
      PeerState state =
          new PeerState(
              name,
              role,
              view.term(),
              Peers.name(view.voted()),
              leader,
              log(),
              inputs.commitIndex(),
              Peers.names(inputs.configuration().listPeers()));
      return new Observed(
          state,
          Peers.name(view.leader()),
          Set.copyOf(Peers.names(inputs.granted(false))),
          Set.copyOf(Peers.names(inputs.granted(true))),
          !inputs.configuration().isStable());
    } finally {
      lock.unlock();
    }
  }

  /**
   * JRaft changes its log in memory first. From the newest entry that the disk also has, both are
   * equal.
   */
  private TermLog log() {
    long last = internals.lastLogIndex();
    SortedMap<Long, LogPosition> startOfTerm = new TreeMap<>();
    long index = last;
    for (; index > 0; index--) {
      LogEntry entry = internals.entryInMemory(index);
      if (entry == null || entry.getId().getTerm() == disk.term(index)) {
        break;
      }
      startOfTerm.put(entry.getId().getTerm(), new LogPosition(index, entry.getId().getTerm()));
    }
    for (TermRun run : disk.terms(inputs.firstIndex(), index)) {
      startOfTerm.put(run.getTerm(), new LogPosition(run.getFirst(), run.getTerm()));
    }
    LogId snapshot = inputs.snapshot();
    return new TermLog(
        new LogPosition(snapshot.getIndex(), snapshot.getTerm()),
        List.copyOf(startOfTerm.values()),
        last);
  }
}
