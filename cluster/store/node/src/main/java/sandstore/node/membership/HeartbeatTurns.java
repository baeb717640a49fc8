package sandstore.node.membership;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import sandstore.wire.NodeId;

/**
 * Decides which node of a pair sends the heartbeat. A heartbeat and its reply carry the same
 * information, so one sender is enough. A node skips its turn if the peer sent a heartbeat in the
 * last half interval and receives this node's replies. So no node is silent for more than 1.5
 * intervals, and a pair settles on one sender within one interval. If heartbeats or replies are
 * lost, both send again. The caller passes in the time, in milliseconds.
 */
final class HeartbeatTurns {
  private final long halfMillis;

  /** The peers that replied to the last heartbeat. */
  private final Set<NodeId> answering = ConcurrentHashMap.newKeySet();

  /** The time of the last heartbeat from each peer that receives this node's replies. */
  private final Map<NodeId, Long> lastHeartbeats = new ConcurrentHashMap<>();

  HeartbeatTurns(long intervalMillis) {
    this.halfMillis = intervalMillis / 2;
  }

  boolean shouldSend(NodeId peer, long nowMillis) {
    Long at = lastHeartbeats.get(peer);
    return at == null || nowMillis - at > halfMillis;
  }

  /** Whether the peer's replies arrive. Each heartbeat to the peer reports this. */
  boolean answers(NodeId peer) {
    return answering.contains(peer);
  }

  void answered(NodeId peer) {
    answering.add(peer);
  }

  void notAnswered(NodeId peer) {
    answering.remove(peer);
  }

  /** Records a heartbeat. {@code reached} says whether the peer receives this node's replies. */
  void recordHeartbeat(NodeId peer, boolean reached, long nowMillis) {
    if (reached) {
      lastHeartbeats.put(peer, nowMillis);
    }
  }
}
