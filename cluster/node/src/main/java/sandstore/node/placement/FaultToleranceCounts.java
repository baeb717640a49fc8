package sandstore.node.placement;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.PlacedChunk;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.FaultTolerance;

/** Counts files by the failures that they survive, from their replicas on live nodes. */
public final class FaultToleranceCounts {
  private FaultToleranceCounts() {}

  /**
   * Scans every chunk of the namespace.
   *
   * @param alive nodes whose copies count
   * @param zones of all nodes
   * @return the number of files for each tolerance, worst first
   */
  public static SortedMap<FaultTolerance, Long> count(
      Namespace namespace, Set<NodeId> alive, Map<NodeId, String> zones) {
    SortedMap<FaultTolerance, Long> files = new TreeMap<>();
    namespace.forEachFile(chunks -> files.merge(ofFile(chunks, alive, zones), 1L, Long::sum));
    long empty = namespace.files() - files.values().stream().mapToLong(n -> n).sum();
    if (empty > 0) {
      files.put(FaultTolerance.NOTHING_TO_LOSE, empty);
    }
    return files;
  }

  private static FaultTolerance ofFile(
      List<PlacedChunk> chunks, Set<NodeId> alive, Map<NodeId, String> zones) {
    FaultTolerance file = FaultTolerance.NOTHING_TO_LOSE;
    for (PlacedChunk chunk : chunks) {
      Set<NodeId> copies =
          chunk.replicas().stream().filter(alive::contains).collect(Collectors.toSet());
      file = file.and(FaultTolerance.ofChunk(chunk.redundancy(), copies, zones));
    }
    return file;
  }
}
