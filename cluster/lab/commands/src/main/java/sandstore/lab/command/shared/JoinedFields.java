package sandstore.lab.command.shared;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import sandstore.lab.cluster.joined.JoinedCluster;
import sandstore.wire.NodeId;

/**
 * A cluster on other machines.
 *
 * @param clockOffsetMillis how far each node's clock is ahead of the lab's
 * @param faultsHeldBy the lab that controls the faults, or empty
 * @param file the cluster's connection file
 * @param format the data format in use
 */
public record JoinedFields(
    Path file,
    int format,
    List<NodeId> ready,
    String faultsHeldBy,
    Map<NodeId, Long> clockOffsetMillis) {
  /** The state that the lab last observed. */
  public static JoinedFields of(JoinedCluster cluster) {
    return new JoinedFields(
        cluster.file().file(),
        cluster.format(),
        List.copyOf(cluster.ready()),
        cluster.faultHolder(),
        new TreeMap<>(cluster.clockOffsets()));
  }
}
