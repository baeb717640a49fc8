// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.chunk;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sandstore.proto.ChunkRef;
import sandstore.wire.NodeId;
import sandstore.wire.SiteGroups;

/**
 * The nodes of a chunk, and how many it needs. Many chunks have the same list.
 *
 * @param nodes those with a copy; of a code, the node of each fragment or {@link NodeId#NONE}
 */
public record ReplicaList(Redundancy redundancy, List<NodeId> nodes) {
  /** The nodes that a manifest lists for a chunk. */
  public static ReplicaList of(ChunkRef chunk) {
    return new ReplicaList(
        Redundancy.of(chunk),
        chunk.getReplicasList().stream()
            .map(name -> name.isEmpty() ? NodeId.NONE : new NodeId(name))
            .toList());
  }

  /** The list of a chunk with copies, when this node has one too. */
  public ReplicaList with(NodeId node) {
    return has(node)
        ? this
        : new ReplicaList(redundancy, Stream.concat(nodes.stream(), Stream.of(node)).toList());
  }

  /** The list after a copy or fragment has moved. The other nodes keep their positions. */
  public ReplicaList moved(int position, NodeId to) {
    List<NodeId> after = new ArrayList<>(nodes);
    after.set(position, to);
    return new ReplicaList(redundancy, after);
  }

  /** How many of the listed nodes satisfy the condition. Each has another copy or fragment. */
  public int count(Predicate<NodeId> condition) {
    int count = 0;
    for (int i = 0; i < nodes.size(); i++) {
      count += !nodes.get(i).equals(NodeId.NONE) && condition.test(nodes.get(i)) ? 1 : 0;
    }
    return count;
  }

  /** Whether the loss of some site leaves too few of the listed nodes. */
  public boolean lags(SiteGroups sites) {
    return !sites.survivesAnySite(nodes, redundancy.needed());
  }

  public boolean has(NodeId node) {
    return nodes.contains(node);
  }
}
