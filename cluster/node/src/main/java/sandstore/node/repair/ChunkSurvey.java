package sandstore.node.repair;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sandstore.node.metadata.Namespace;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;

/**
 * Finds the chunks that need repair. The namespace counts chunks by the set of nodes that have them
 * (its census), so the question whether there are any is cheap. Only if there are some does the
 * survey look at every chunk. Pure functions.
 */
final class ChunkSurvey {
  private ChunkSurvey() {}

  /** How many chunks have too few or too many listed replicas that count. */
  static long needingRepair(Namespace namespace, NodeAvailability now) {
    return namespace.replicaCounts().chunks(now::needsRepair);
  }

  /** How many chunks must be copied if the nodes that are away do not come back. */
  static long shortWithoutAwayNodes(Namespace namespace, NodeAvailability now) {
    List<NodeId> away = now.away();
    if (away.isEmpty()) {
      return 0;
    }
    NodeAvailability later = now.withoutAwayNodes();
    return namespace
        .replicaCounts()
        .chunks(nodes -> nodes.stream().anyMatch(away::contains) && later.needsRepair(nodes));
  }

  /** Adds all chunks that need repair to the queue. */
  static void addAll(
      RepairQueue queue, Namespace namespace, ReportedReplicas reported, NodeAvailability now) {
    Map<List<NodeId>, Boolean> needsRepair = new HashMap<>();
    namespace.forEachChunk(
        chunk -> {
          if (needsRepair.computeIfAbsent(chunk.replicas(), now::needsRepair)) {
            ReportedReplicas.Copies known = reported.of(chunk.name().toKey());
            queue.add(chunk, new RepairPlanner(chunk, known, now).readable());
          }
        });
    addFaulty(queue, namespace, reported, now);
  }

  /** Adds only the chunks with a replica that was reported as faulty. */
  static void addFaulty(
      RepairQueue queue, Namespace namespace, ReportedReplicas reported, NodeAvailability now) {
    for (ChunkKey key : reported.faulty()) {
      var chunk = namespace.chunk(key.toProto());
      if (chunk == null) {
        reported.remove(key);
      } else {
        RepairPlanner planner = new RepairPlanner(chunk, reported.of(key), now);
        queue.add(chunk, planner.readable());
      }
    }
  }

  /**
   * How many chunks have fewer replicas than wanted at this moment. Replicas on nodes that are away
   * and faulty replicas do not count.
   */
  static long underReplicated(
      Namespace namespace, ReportedReplicas reported, Set<NodeId> alive, int wanted) {
    long count = namespace.replicaCounts().chunks(nodes -> replicas(nodes, alive) < wanted);
    for (ChunkKey key : reported.faulty()) {
      var chunk = namespace.chunk(key.toProto());
      if (chunk != null) {
        long listed = replicas(chunk.replicas(), alive);
        long faulty =
            reported.of(key).faulty().stream()
                .filter(n -> alive.contains(n) && chunk.replicas().contains(n))
                .count();
        count += listed >= wanted && listed - faulty < wanted ? 1 : 0;
      }
    }
    return count;
  }

  private static long replicas(List<NodeId> nodes, Set<NodeId> alive) {
    return nodes.stream().filter(alive::contains).count();
  }
}
