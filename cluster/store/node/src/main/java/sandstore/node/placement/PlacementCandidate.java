package sandstore.node.placement;

import sandstore.proto.Member;
import sandstore.wire.NodeId;

/**
 * A member of the cluster, as the planning node sees it.
 *
 * @param zone nodes of one zone tend to fail together
 * @param alive only such a node is ever chosen
 * @param freeBytes of its disk
 */
public record PlacementCandidate(NodeId node, String zone, boolean alive, long freeBytes) {
  /** A node with less room than this is taken only when there is no other. */
  static final long LOW_SPACE_BYTES = 256L << 20;

  /**
   * The free bytes that placement assumes. Raft's messages show that a peer is alive seconds before
   * its first heartbeat reports its space, and it must not count as full meanwhile.
   */
  public static long assumedFreeBytes(Member member) {
    return member.getSpaceUnknown() ? LOW_SPACE_BYTES : member.getFreeBytes();
  }

  /** Marks the node as not alive if {@code unfit} is true, so that it is not chosen. */
  public PlacementCandidate excludedIf(boolean unfit) {
    return unfit ? new PlacementCandidate(node, zone, false, freeBytes) : this;
  }

  boolean low() {
    return freeBytes < LOW_SPACE_BYTES;
  }
}
