package sandstore.node.placement;

import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.PlacedChunk;
import sandstore.proto.ReplicaListCount;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.FaultTolerance;
import sandstore.wire.chunk.ReplicaList;
import sandstore.wire.chunk.SafetyRule;

/** Counts files by the failures that they survive, from their sound replicas on live nodes. */
public final class FaultToleranceCounts {
  private FaultToleranceCounts() {}

  /**
   * Scans every chunk of the namespace.
   *
   * @param alive nodes whose copies count
   * @param faulty replicas that do not count, by whole chunk
   * @param zones of all nodes
   * @return the number of files for each tolerance, worst first
   */
  public static SortedMap<FaultTolerance, Long> count(
      Namespace namespace,
      Set<NodeId> alive,
      SetMultimap<ChunkKey, NodeId> faulty,
      Map<NodeId, String> zones) {
    SafetyRule rule = SafetyRule.inZones(zones);
    SortedMap<FaultTolerance, Long> files = new TreeMap<>();
    namespace.forEachFile(
        chunks -> files.merge(ofFile(chunks, alive, faulty, rule), 1L, Long::sum));
    long empty = namespace.files() - files.values().stream().mapToLong(n -> n).sum();
    if (empty > 0) {
      files.put(FaultTolerance.NOTHING_TO_LOSE, empty);
    }
    return files;
  }

  /**
   * Counts the chunks by the nodes that have a sound replica. It looks only at the distinct replica
   * lists, and at the damaged chunks.
   */
  public static List<ReplicaListCount> byNodes(
      Namespace namespace, Set<NodeId> alive, SetMultimap<ChunkKey, NodeId> faulty) {
    Map<ReplicaListCount, Long> counts = new HashMap<>();
    namespace
        .replicaCounts()
        .forEach((list, chunks) -> counts.merge(sound(list, alive), chunks, Long::sum));
    for (ChunkKey key : faulty.keySet()) {
      PlacedChunk chunk = namespace.chunk(key.toProto());
      if (chunk != null) {
        counts.merge(sound(chunk.list(), alive), -1L, Long::sum);
        counts.merge(sound(chunk.list(), Sets.difference(alive, faulty.get(key))), 1L, Long::sum);
      }
    }
    counts.values().removeIf(chunks -> chunks == 0);
    return counts.entrySet().stream()
        .map(count -> count.getKey().toBuilder().setChunks(count.getValue()).build())
        .toList();
  }

  private static ReplicaListCount sound(ReplicaList list, Set<NodeId> nodes) {
    return ReplicaListCount.newBuilder()
        .addAllNodes(
            list.nodes().stream().filter(nodes::contains).sorted().map(NodeId::name).toList())
        .setNeeded(list.redundancy().needed())
        .build();
  }

  private static FaultTolerance ofFile(
      List<PlacedChunk> chunks,
      Set<NodeId> alive,
      SetMultimap<ChunkKey, NodeId> faulty,
      SafetyRule rule) {
    FaultTolerance file = FaultTolerance.NOTHING_TO_LOSE;
    for (PlacedChunk chunk : chunks) {
      Set<NodeId> damaged = faulty.isEmpty() ? Set.of() : faulty.get(chunk.name().toKey());
      file =
          file.and(
              rule.survives(chunk.list(), node -> alive.contains(node) && !damaged.contains(node)));
    }
    return file;
  }
}
