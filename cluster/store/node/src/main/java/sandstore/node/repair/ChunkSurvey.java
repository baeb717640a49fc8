package sandstore.node.repair;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sandstore.node.metadata.Namespace;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ReplicaList;

/**
 * Finds the chunks that need repair. The namespace counts chunks by the set of nodes that have them
 * (its census), so the question whether there are any is cheap. Only if there are some does the
 * survey look at every chunk. Pure functions.
 */
final class ChunkSurvey {
  private ChunkSurvey() {}

  /** How many chunks have too few or too many listed replicas that count, or too few zones. */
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
        .chunks(list -> list.count(away::contains) > 0 && later.needsRepair(list));
  }

  /** Adds all chunks that need repair to the queue. */
  static void addAll(
      RepairQueue queue, Namespace namespace, ReportedReplicas reported, NodeAvailability now) {
    Map<ReplicaList, Boolean> needsRepair = new HashMap<>();
    namespace.forEachChunk(chunk -> {
      if (needsRepair.computeIfAbsent(chunk.list(), now::needsRepair)) {
        ReportedReplicas.Copies known = reported.of(chunk.name().toKey());
        queue.add(chunk, new RepairPlanner(chunk, known, now).margin());
      }
    });
    addFaulty(queue, namespace, reported, now);
  }

  /**
   * Adds only the chunks with a faulty replica, and the unreadable ones with an unlisted replica.
   */
  static void addFaulty(
      RepairQueue queue, Namespace namespace, ReportedReplicas reported, NodeAvailability now) {
    for (ChunkKey key : reported.faulty()) {
      var chunk = namespace.chunk(key.toProto());
      if (chunk == null) {
        reported.remove(key);
      } else {
        RepairPlanner planner = new RepairPlanner(chunk, reported.of(key), now);
        queue.add(chunk, planner.margin());
      }
    }
    for (var unlisted : reported.unlisted()) {
      var chunk = namespace.chunk(unlisted.getKey().whole().toProto());
      if (chunk != null
          && new RepairPlanner(chunk, reported.of(chunk.name().toKey()), now).margin() == 0) {
        queue.add(chunk, 0);
      }
    }
  }
}
