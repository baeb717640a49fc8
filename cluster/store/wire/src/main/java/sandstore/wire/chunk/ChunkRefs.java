// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.chunk;

import java.util.List;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkRef;
import sandstore.proto.ChunkState;

/** Reads what a {@link ChunkRef} says about compression and fragments. */
public final class ChunkRefs {
  /** The bytes of a file up to this size may travel with its commit or its manifest. */
  public static final int SMALL_BYTES = 64 << 10;

  private ChunkRefs() {}

  /** The bytes of the file that the chunk holds. */
  public static long plainLength(ChunkRef chunk) {
    return chunk.getPlain() == 0 ? chunk.getLength() : chunk.getPlain();
  }

  /** Whether each replica is simply the bytes of the file. The first release reads only those. */
  public static boolean isPlain(ChunkRef chunk) {
    return chunk.getPlain() == 0 && chunk.getData() <= 1;
  }

  /** The listed nodes, without the places of missing fragments. */
  public static List<String> nodes(ChunkRef chunk) {
    return chunk.getReplicasList().stream().filter(node -> !node.isEmpty()).toList();
  }

  /** The id of the fragment that is listed for this node; otherwise that of the whole chunk. */
  public static ChunkId idOn(ChunkRef chunk, String node) {
    return chunk.getData() <= 1
        ? chunk.getId()
        : fragment(chunk, chunk.getReplicasList().indexOf(node) + 1);
  }

  /** The id of a fragment, which counts from 1. */
  public static ChunkId fragment(ChunkRef chunk, int fragment) {
    return chunk.getId().toBuilder().setFragment(fragment).build();
  }

  /** The bytes of one copy or fragment. */
  public static int bytesOnNode(ChunkRef chunk) {
    return Redundancy.of(chunk).bytesOnNode(chunk.getLength());
  }

  /** Whether a node's state fits the chunk. The metadata has no checksum of a single fragment. */
  public static boolean isSound(ChunkRef chunk, ChunkState state) {
    return state.getCondition() == ChunkState.Condition.STORED
        && state.getLength() == bytesOnNode(chunk)
        && (chunk.getData() > 1 || state.getCrc32C() == chunk.getCrc32C());
  }
}
