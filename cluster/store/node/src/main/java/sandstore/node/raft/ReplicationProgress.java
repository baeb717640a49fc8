package sandstore.node.raft;

import com.alipay.sofa.jraft.core.NodeInternals;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sandstore.node.journal.JournalEvents;
import sandstore.node.observe.EventReporter;
import sandstore.proto.Event;
import sandstore.proto.ReplicatorMoved;

/**
 * Tracks the leader's {@code nextIndex} and {@code matchIndex} for each peer. JRaft provides the
 * first. The second comes from the replies: success means that the peer has all entries up to the
 * end of the request.
 */
final class ReplicationProgress {
  private final EventReporter reporter;
  private final Map<String, Long> matches = new HashMap<>();
  private final Map<String, ReplicatorMoved> reported = new HashMap<>();
  private long term;

  ReplicationProgress(EventReporter reporter) {
    this.reporter = reporter;
  }

  synchronized void answered(AppendEntriesRequest request, AppendEntriesResponse response) {
    if (request.getTerm() > term) {
      term = request.getTerm();
      matches.clear();
    }
    if (request.getTerm() == term && response.getSuccess()) {
      matches.merge(
          request.getPeerId(), request.getPrevLogIndex() + request.getEntriesCount(), Math::max);
    }
  }

  /**
   * @param seen the result of {@link NodeInternals#replications}
   * @param seenTerm the current term; matches of older terms do not count
   */
  synchronized List<ReplicatorMoved> of(List<NodeInternals.Replication> seen, long seenTerm) {
    List<ReplicatorMoved> list = new ArrayList<>();
    for (NodeInternals.Replication r : seen) {
      long match = seenTerm == term ? matches.getOrDefault(r.peer().toString(), 0L) : 0;
      list.add(
          JournalEvents.replicator(Peers.name(r.peer()), Math.max(0, r.next()), match, r.state()));
    }
    return list;
  }

  /** Reports what moved since the last time. */
  synchronized void report(List<ReplicatorMoved> now) {
    reported.keySet().removeIf(peer -> now.stream().noneMatch(r -> r.getPeer().equals(peer)));
    for (ReplicatorMoved r : now) {
      if (!r.equals(reported.put(r.getPeer(), r))) {
        reporter.report(Event.newBuilder().setReplicatorMoved(r));
      }
    }
  }

  /** A copy of the match indexes of this term, by the name of the node. */
  synchronized Map<String, Long> matches(long ofTerm) {
    Map<String, Long> byName = new HashMap<>();
    if (ofTerm == term) {
      matches.forEach((peer, match) -> byName.put(Peers.name(PeerId.parsePeer(peer)), match));
    }
    return byName;
  }
}
