// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkRef;
import sandstore.proto.ChunkState;
import sandstore.proto.DropRequest;
import sandstore.proto.DropResponse;
import sandstore.proto.FetchRequest;
import sandstore.proto.FetchResponse;
import sandstore.proto.StatChunksRequest;
import sandstore.proto.StatChunksResponse;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;
import sandstore.wire.chunk.ChunkRefs;

/**
 * The calls that a leader makes to other nodes, or to itself. They fail with a {@link
 * sandstore.wire.StoreException}. Deadlines are in milliseconds.
 */
public interface RepairPeers {
  /** Lets a node copy or compute a replica. */
  CompletableFuture<FetchResponse> fetch(NodeId node, long limitMillis, FetchRequest request);

  /** Lets a node delete replicas that are not listed for it. */
  CompletableFuture<DropResponse> drop(NodeId node, long limitMillis, DropRequest request);

  /** Asks a node for the state of these replicas. */
  CompletableFuture<StatChunksResponse> stat(
      NodeId node, long limitMillis, StatChunksRequest request);

  /**
   * Asks a node which of these chunks it has, as {@link ChunkRefs#isSound} judges.
   *
   * @param readBytes whether the node reads each replica, and so finds damage that it did not know
   * @return the checksum of its copy or fragment, by the id of the whole chunk; empty if the node
   *     does not answer in time
   */
  default CompletableFuture<Map<ChunkId, Integer>> soundReplicas(
      NodeId node, long limitMillis, Collection<ChunkRef> chunks, boolean readBytes) {
    StatChunksRequest.Builder request = StatChunksRequest.newBuilder().setVerify(readBytes);
    chunks.forEach(chunk -> request.addIds(ChunkRefs.idOn(chunk, node.name())));
    return stat(node, limitMillis, request.build())
        .handle((answer, silent) -> answer == null ? Map.of() : sound(node, chunks, answer));
  }

  private static Map<ChunkId, Integer> sound(
      NodeId node, Collection<ChunkRef> chunks, StatChunksResponse answer) {
    Map<ChunkId, ChunkState> states = new HashMap<>();
    answer.getStatesList().forEach(state -> states.put(state.getId(), state));
    Map<ChunkId, Integer> sound = new HashMap<>();
    for (ChunkRef chunk : chunks) {
      ChunkState state = states.get(ChunkRefs.idOn(chunk, node.name()));
      if (state != null && ChunkRefs.isSound(chunk, state)) {
        sound.put(chunk.getId(), state.getCrc32C());
      }
    }
    return sound;
  }

  /** With fewer chunks to repair, each copy has its own call, so that a learner can follow it. */
  default int minChunksForBatches() {
    return 64;
  }

  /** Where the nodes are. */
  SiteMap sites();
}
