// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.PlacedChunk;
import sandstore.proto.ChunkRisks;
import sandstore.proto.RepairBlocked;
import sandstore.proto.UnsavedChunks;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.FaultTolerance;
import sandstore.wire.chunk.ReplicaList;
import sandstore.wire.chunk.SafetyRule;
import sandstore.wire.member.NodeAbilities;

/**
 * Counts the chunks that are under-replicated, and those that repair cannot help. It also finds
 * what every chunk survives. It reads the namespace's replica counts, and scans no chunks.
 */
final class ReplicaHealth {
  private final NodeAvailability now;
  private final SafetyRule liveGoal;
  private final int usableNodes;

  /** Nodes whose replicas count, but which accept no new ones. */
  private final List<NodeId> refusing = new ArrayList<>();

  private FaultTolerance tolerance = FaultTolerance.NOTHING_TO_LOSE;
  private long underReplicated;
  private long noSource;
  private long noTarget;
  private long noSpare;
  private final Set<NodeId> absentHolders = new TreeSet<>();
  private final Map<NodeId, Long> unsaved = new TreeMap<>();

  ReplicaHealth(Namespace namespace, ReportedReplicas reported, NodeAvailability now) {
    this.now = now;
    this.liveGoal = now.withoutAwayNodes().rule();
    this.usableNodes = (int) now.nodes().keySet().stream().filter(now::counts).count();
    for (NodeId node : now.nodes().keySet()) {
      NodeAbilities can = now.abilities(node);
      if (can.servesChunks() && !can.countsAsCopy()) {
        unsaved.put(node, 0L);
      } else if (can.servesChunks() && can.keepsChunks() && !can.acceptsChunks()) {
        refusing.add(node);
      }
    }
    namespace.replicaCounts().forEach((list, chunks) -> add(list, Set.of(), chunks));
    for (ChunkKey key : reported.faulty()) {
      PlacedChunk chunk = namespace.chunk(key.toProto());
      if (chunk != null) {
        add(chunk.list(), Set.of(), -1); // it was counted as sound
        Set<NodeId> faulty = reported.of(key).faulty();
        add(chunk.list(), faulty, 1);
        if (!isReadable(chunk.list(), faulty)) {
          absentHolders.addAll(reported.readErrors(key));
        }
      }
    }
  }

  boolean isReadable(ReplicaList list, Set<NodeId> faulty) {
    return list.count(node -> now.serves(node) && !faulty.contains(node))
        >= list.redundancy().needed();
  }

  private void add(ReplicaList list, Set<NodeId> faulty, long chunks) {
    Predicate<NodeId> holds = node -> list.has(node) && !faulty.contains(node);
    Predicate<NodeId> copy = node -> now.abilities(node).countsAsCopy() && !faulty.contains(node);
    int wanted = now.replicas(list.redundancy());
    boolean tooFew = list.count(copy) < wanted;
    if (tooFew || liveGoal.missesZones(list, copy)) {
      underReplicated += chunks;
    }
    FaultTolerance survives = liveGoal.survives(list, copy);
    if (!survives.isAvailable()) {
      unsaved.replaceAll((node, count) -> holds.test(node) ? count + chunks : count);
      survives = isReadable(list, faulty) ? new FaultTolerance(0, 0) : survives;
    }
    tolerance = tolerance.and(survives);
    if (survives.nodes() == 0) {
      noSpare += chunks;
    }
    if (!survives.isAvailable()) {
      noSource += chunks;
      now.nodes().keySet().stream()
          .filter(holds)
          .filter(node -> !now.serves(node))
          .forEach(absentHolders::add);
    } else if ((tooFew || list.redundancy().isCoded())
        && usableNodes - refusing.stream().filter(holds.negate()).count() < wanted) {
      noTarget += chunks; // this includes a fragment that cannot leave a draining node
    }
  }

  /** The chunks that are in danger, and the nodes that they depend on. */
  ChunkRisks risks() {
    var risks =
        ChunkRisks.newBuilder()
            .setNoSpare(noSpare)
            .addAllAbsentHolders(NodeId.names(absentHolders));
    unsaved.forEach((node, chunks) ->
        risks.addUnsaved(UnsavedChunks.newBuilder().setNode(node.name()).setChunks(chunks)));
    return risks.build();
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
