package sandstore.node.repair;

import java.util.List;
import sandstore.proto.CopyReason;
import sandstore.wire.NodeId;

/** What the planner decides about one chunk. */
sealed interface RepairAction {
  /** The chunk needs no repair. */
  record Enough() implements RepairAction {}

  /**
   * Copy the chunk to another node.
   *
   * @param from nodes that should have a sound replica, the best source first
   * @param to can be a node whose own replica is faulty
   * @param drop nodes to remove from the chunk's list after the copy
   * @param fragment of a coded chunk, the one that {@code to} gets; otherwise 0
   */
  record Copy(List<NodeId> from, NodeId to, List<NodeId> drop, int fragment, CopyReason reason)
      implements RepairAction {}

  /** The chunk has too many replicas. Remove this one if enough others are sound. */
  record RemoveReplica(NodeId drop) implements RepairAction {}

  /** The chunk has too few replicas, and cannot be copied now. */
  record Wait(String reason) implements RepairAction {}

  /** Every replica is faulty, or too few fragments are left. */
  record Lost() implements RepairAction {}
}
