package sandstore.node.chunk;

import org.jspecify.annotations.Nullable;
import sandstore.proto.CopyReason;
import sandstore.wire.NodeId;

/**
 * How a chunk came to this node, for its event.
 *
 * @param from the client or node that sent the bytes; empty for a computed fragment
 * @param reason null for a chunk that a client writes
 */
public record ChunkOrigin(String from, @Nullable CopyReason reason) {
  /**
   * A chunk that a client writes. The sender is that client, or the node before this one in the
   * chain.
   */
  public static ChunkOrigin written(NodeId sender) {
    return new ChunkOrigin(sender.name(), null);
  }
}
