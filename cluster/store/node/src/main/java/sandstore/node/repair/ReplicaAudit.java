// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import sandstore.node.metadata.PlacedChunk;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkRef;
import sandstore.wire.NodeId;

/**
 * Asks the live nodes of some chunks which replicas are sound. A step that gives up a replica
 * relies on this answer and not on earlier reports, because a disk can rot unnoticed.
 */
record ReplicaAudit(RepairPeers peers, NodeAvailability now) {
  /** One audit should have at most so many chunks. */
  static final int MAX_CHUNKS = 500;

  /** One audit should read at most so many bytes on a node, and one more chunk. */
  static final long MAX_BYTES = 32 << 20;

  private static final long ANSWER_MILLIS = 3_000;
  private static final long BYTES_PER_MILLI = 30_000;

  /**
   * Returns the listed nodes with a sound replica of each chunk. A silent node has none.
   *
   * @param readBytes whether the nodes read each replica whole
   */
  CompletableFuture<SetMultimap<ChunkId, NodeId>> findSound(
      Collection<PlacedChunk> chunks, boolean readBytes) {
    long limit =
        ANSWER_MILLIS
            + (readBytes
                ? chunks.stream().mapToLong(PlacedChunk::bytesOnNode).sum() / BYTES_PER_MILLI
                : 0);
    SetMultimap<NodeId, ChunkRef> byNode = LinkedHashMultimap.create();
    for (PlacedChunk chunk : chunks) {
      chunk.nodes().stream().filter(now::serves).forEach(node -> byNode.put(node, chunk.toProto()));
    }
    SetMultimap<ChunkId, NodeId> sound = Multimaps.synchronizedSetMultimap(HashMultimap.create());
    List<CompletableFuture<?>> answers = new ArrayList<>();
    for (NodeId node : byNode.keySet()) {
      answers.add(
          peers
              .soundReplicas(node, limit, byNode.get(node), readBytes)
              .thenAccept(ids -> ids.keySet().forEach(id -> sound.put(id, node))));
    }
    return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
        .thenApply(done -> sound);
  }
}
