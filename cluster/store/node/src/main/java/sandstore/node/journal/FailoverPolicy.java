package sandstore.node.journal;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import sandstore.wire.NodeId;

/**
 * Chooses the next primary. Pure.
 *
 * <p><b>Failover.</b> An in-sync backup has all acknowledged entries. If the primary is down, or
 * has restarted as a backup, the in-sync backup with the lowest number takes over.
 *
 * <p><b>Restart.</b> A restarted node cannot know what was acknowledged while it was down, so it
 * waits until a primary updates it. If no node is in sync, all were down. Then all nodes of the
 * newest known {@link InSyncReplicas} must return, and the one with the longest log becomes
 * primary. A missing node may have continued alone, and a start without it could lose its
 * acknowledged writes (Skeen, "Determining the last process to fail", 1985). Each other node must
 * first answer or count as dead, because it may have become primary during a partition.
 *
 * <p>The states of the peers must come from their <em>replies</em> to this node's heartbeats. A
 * peer that has replied knows that this node is alive, so it does not take over at the same time.
 */
final class FailoverPolicy {
  private FailoverPolicy() {}

  /**
   * @param inSync the in-sync replicas of the new view; empty if this node does not become primary
   * @param reason why it does, or what it waits for
   */
  record Decision(List<NodeId> inSync, String reason) {
    boolean takesOver() {
      return !inSync.isEmpty();
    }

    static Decision wait(String reason) {
      return new Decision(List.of(), reason);
    }
  }

  /**
   * @param own the state of this node, which is a backup
   * @param owner the primary of this node's view; this node itself before the first view
   * @param alive the nodes believed alive, including this one
   * @param unheard the peers that have not answered this process, and do not count as dead yet
   * @param answers the last heartbeat reply of each peer
   */
  static Decision decide(
      NodeId self,
      HeartbeatState own,
      NodeId owner,
      Set<NodeId> alive,
      List<NodeId> unheard,
      Map<NodeId, HeartbeatState> answers) {
    SortedMap<NodeId, HeartbeatState> all = new TreeMap<>(answers);
    all.keySet().retainAll(alive);
    all.put(self, own);
    for (Map.Entry<NodeId, HeartbeatState> one : all.entrySet()) {
      if (one.getValue().primary()) {
        return Decision.wait(one.getKey() + " is primary");
      }
    }
    return own.inSync()
        ? takeOver(self, own, owner, alive, all)
        : afterTotalFailure(self, unheard, all);
  }

  private static Decision takeOver(
      NodeId self,
      HeartbeatState own,
      NodeId owner,
      Set<NodeId> alive,
      SortedMap<NodeId, HeartbeatState> all) {
    long view = own.inSyncReplicas().view();
    if (alive.contains(owner)) {
      HeartbeatState answer = all.get(owner);
      if (answer == null || answer.inSyncReplicas().view() < view) {
        return Decision.wait(owner + " is alive and has not answered yet");
      }
    }
    for (Map.Entry<NodeId, HeartbeatState> one : all.entrySet()) {
      HeartbeatState peer = one.getValue();
      if (peer.inSync()
          && peer.inSyncReplicas().view() == view
          && own.inSyncReplicas().has(one.getKey())) {
        return one.getKey().equals(self)
            ? new Decision(
                own.inSyncReplicas().inSync().stream().filter(alive::contains).toList(),
                "it is in sync, and " + owner + ", which led, does not answer")
            : Decision.wait(one.getKey() + " has priority");
      }
    }
    return Decision.wait("it was removed from the in-sync replicas");
  }

  private static Decision afterTotalFailure(
      NodeId self, List<NodeId> unheard, SortedMap<NodeId, HeartbeatState> all) {
    InSyncReplicas newest =
        Collections.max(all.values().stream().map(HeartbeatState::inSyncReplicas).toList());
    for (Map.Entry<NodeId, HeartbeatState> one : all.entrySet()) {
      if (one.getValue().inSync()) {
        return Decision.wait(one.getKey() + " is in sync and will lead");
      }
    }
    List<NodeId> missing = newest.inSync().stream().filter(n -> !all.containsKey(n)).toList();
    if (!missing.isEmpty()) {
      return Decision.wait("waits for " + missing + ", which may have acknowledged more");
    }
    if (!unheard.isEmpty()) {
      return Decision.wait("waits for " + unheard + ", which may be primary");
    }
    NodeId longest = self;
    @Nullable HeartbeatState most = null;
    for (Map.Entry<NodeId, HeartbeatState> one : all.entrySet()) {
      if (newest.has(one.getKey()) && (most == null || one.getValue().isAheadOf(most))) {
        longest = one.getKey();
        most = one.getValue();
      }
    }
    return longest.equals(self)
        ? new Decision(newest.inSync(), "every in-sync node is running, and its log is longest")
        : Decision.wait(longest + " has the longest log");
  }
}
