// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import java.util.Set;
import java.util.function.Predicate;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.PlacedChunk;
import sandstore.proto.RepairBlocked;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.FaultTolerance;
import sandstore.wire.chunk.ReplicaList;
import sandstore.wire.chunk.SafetyRule;

/**
 * Counts the chunks that are under-replicated, and those that repair cannot help. It also finds
 * what every chunk survives. It reads the namespace's replica counts, and scans no chunks.
 */
final class ReplicaHealth {
  private final NodeAvailability now;
  private final SafetyRule liveGoal;
  private final int usableNodes;
  private FaultTolerance tolerance = FaultTolerance.NOTHING_TO_LOSE;
  private long underReplicated;
  private long noSource;
  private long noTarget;

  ReplicaHealth(Namespace namespace, ReportedReplicas reported, NodeAvailability now) {
    this.now = now;
    this.liveGoal = now.withoutAwayNodes().rule();
    this.usableNodes = (int) now.nodes().keySet().stream().filter(now::counts).count();
    namespace.replicaCounts().forEach((list, chunks) -> add(list, Set.of(), chunks));
    for (ChunkKey key : reported.faulty()) {
      PlacedChunk chunk = namespace.chunk(key.toProto());
      if (chunk != null) {
        add(chunk.list(), Set.of(), -1); // it was counted as sound
        add(chunk.list(), reported.of(key).faulty(), 1);
      }
    }
  }

  private void add(ReplicaList list, Set<NodeId> faulty, long chunks) {
    Predicate<NodeId> readable = node -> now.isHere(node) && !faulty.contains(node);
    int wanted = now.replicas(list.redundancy());
    FaultTolerance survives = liveGoal.survives(list, readable);
    tolerance = tolerance.and(survives);
    boolean tooFew = list.count(readable) < wanted;
    if (tooFew || liveGoal.missesZones(list, readable)) {
      underReplicated += chunks;
    }
    if (!survives.isAvailable()) {
      noSource += chunks;
    } else if (usableNodes < wanted && (tooFew || list.redundancy().isCoded())) {
      noTarget += chunks; // this includes a fragment that cannot leave a draining node
    }
  }

  /** Chunks whose sound replicas on live nodes are too few, or in too few of the live zones. */
  long underReplicated() {
    return underReplicated;
  }

  /** What every chunk survives, with its sound replicas on live nodes. */
  FaultTolerance tolerance() {
    return tolerance;
  }

  /** The chunks without a source, and those for which the cluster has too few nodes. */
  RepairBlocked.Builder blocked() {
    return RepairBlocked.newBuilder().setNoSource(noSource).setNoTarget(noTarget);
  }
}
