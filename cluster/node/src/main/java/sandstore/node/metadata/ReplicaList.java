// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import sandstore.wire.NodeId;
import sandstore.wire.SiteGroups;
import sandstore.wire.chunk.Redundancy;

/**
 * The nodes of a chunk, and how many it needs. Many chunks have the same list.
 *
 * @param nodes as {@link PlacedChunk#replicas}
 */
public record ReplicaList(Redundancy redundancy, List<NodeId> nodes) {
  public static ReplicaList of(PlacedChunk chunk) {
    return new ReplicaList(chunk.redundancy(), chunk.replicas());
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

  // The generated methods of a record are linked at their first call, which would delay a put.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ReplicaList that
        && redundancy.equals(that.redundancy)
        && nodes.equals(that.nodes);
  }

  @Override
  public int hashCode() {
    int hash = redundancy.hashCode();
    for (NodeId node : nodes) {
      hash = hash * 1_000_003 + node.hashCode(); // names differ only in their last character
    }
    return hash;
  }
}
