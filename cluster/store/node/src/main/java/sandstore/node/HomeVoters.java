// SPDX-License-Identifier: Apache-2.0
package sandstore.node;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import sandstore.proto.Health;
import sandstore.proto.NodeState;
import sandstore.proto.ReplicatorMoved;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;

/**
 * Decides when a leader outside the home site hands over. The caller passes the time. Not
 * thread-safe.
 */
final class HomeVoters {
  /** A site that comes and goes must not take the leadership each time. */
  private static final long STEADY_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Map<NodeId, Long> caughtUpSince = new TreeMap<>();
  private NodeState last = NodeState.getDefaultInstance();
  private long nowNanos;

  /** A voter is caught up if it is alive, and has what was committed at the observation before. */
  void observe(NodeState leader, long nanos) {
    if (leader.getTerm() != last.getTerm()) {
      caughtUpSince.clear();
    }
    List<String> alive =
        leader.getMembersList().stream()
            .filter(member -> member.getHealth() == Health.ALIVE)
            .map(member -> member.getNode())
            .toList();
    List<NodeId> caughtUp =
        leader.getReplicatorsList().stream()
            .filter(peer -> peer.getMatch() >= last.getCommitIndex())
            .map(ReplicatorMoved::getPeer)
            .filter(peer -> alive.contains(peer) && leader.getVotersList().contains(peer))
            .map(NodeId::new)
            .toList();
    caughtUpSince.keySet().retainAll(caughtUp);
    caughtUp.forEach(node -> caughtUpSince.putIfAbsent(node, nanos));
    last = leader;
    nowNanos = nanos;
  }

  /**
   * The voter that should lead now. A witness also hands over to another data site. Each answer
   * starts the wait again.
   */
  Optional<NodeId> successor(NodeId self, SiteMap sites, long chosenTerm) {
    String home = sites.proto().getHome();
    if (last.getTerm() == chosenTerm || sites.siteOf(self).equals(home)) {
      return Optional.empty();
    }
    Optional<NodeId> next =
        caughtUpSince.entrySet().stream()
            .filter(since -> nowNanos - since.getValue() >= STEADY_NANOS)
            .map(Map.Entry::getKey)
            .filter(node ->
                sites.siteOf(node).equals(home)
                    || (!sites.storesChunks(self) && sites.storesChunks(node)))
            .min(Comparator.comparingInt(node -> sites.rttMillis(home, sites.siteOf(node))));
    next.ifPresent(node -> caughtUpSince.clear());
    return next;
  }
}
