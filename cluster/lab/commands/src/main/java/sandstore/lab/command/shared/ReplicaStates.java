// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.shared;

import com.google.common.collect.Lists;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sandstore.lab.cluster.control.NodeCalls;
import sandstore.proto.ChunkRef;
import sandstore.proto.ChunkState;
import sandstore.proto.StatChunksRequest;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ChunkRefs;

/** Asks a node what its disk has of some chunks. */
public final class ReplicaStates {
  private static final int CHUNKS_PER_REQUEST = 1000;

  private ReplicaStates() {}

  /**
   * Returns the state of the node's copy or fragment, by the key of the whole chunk.
   *
   * @throws io.grpc.StatusRuntimeException if the node does not answer
   */
  public static Map<ChunkKey, ChunkState> on(NodeCalls calls, NodeId node, List<ChunkRef> chunks) {
    Map<ChunkKey, ChunkState> byChunk = new HashMap<>();
    for (List<ChunkRef> part : Lists.partition(chunks, CHUNKS_PER_REQUEST)) {
      StatChunksRequest.Builder request = StatChunksRequest.newBuilder();
      part.forEach(c -> request.addIds(ChunkRefs.idOn(c, node.name())));
      var states = calls.chunks(node).stat(request.build()).getStatesList();
      states.forEach(s -> byChunk.put(ChunkKey.of(s.getId()).whole(), s));
    }
    return byChunk;
  }
}
