// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkRef;
import sandstore.proto.DropRequest;
import sandstore.proto.DropResponse;
import sandstore.proto.FetchRequest;
import sandstore.proto.FetchResponse;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;

/**
 * The calls that a leader makes to other nodes, or to itself. They fail with a {@link
 * sandstore.wire.StoreException}. Deadlines are in milliseconds.
 */
public interface RepairPeers {
  /** Lets a node copy or compute a replica. */
  CompletableFuture<FetchResponse> fetch(NodeId node, long limitMillis, FetchRequest request);

  /** Lets a node delete replicas that are not listed for it. */
  CompletableFuture<DropResponse> drop(NodeId node, long limitMillis, DropRequest request);

  /**
   * Asks a node which of these chunks it has, as {@link sandstore.wire.chunk.ChunkRefs#isSound}
   * judges.
   *
   * @param readBytes whether the node reads each replica, and so finds damage that it did not know
   * @return the checksum of its copy or fragment, by the id of the whole chunk; empty if the node
   *     does not answer in time
   */
  CompletableFuture<Map<ChunkId, Integer>> soundReplicas(
      NodeId node, long limitMillis, Collection<ChunkRef> chunks, boolean readBytes);

  /** Where the nodes are. */
  SiteMap sites();
}
