package sandstore.wire.failover;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import sandstore.proto.Standing;
import sandstore.wire.NodeId;

/**
 * The nodes that have all acknowledged entries. The primary decides this set, and every node stores
 * it on disk. Only the primary of a view changes it, so sets are ordered by view, then by change.
 *
 * @param view 0 before the first view
 * @param change counts the sets of one view, from 1
 * @param inSync sorted; the primary acknowledges an entry only when all of them have it
 */
public record InSyncReplicas(long view, long change, List<NodeId> inSync)
    implements Comparable<InSyncReplicas> {
  private static final Comparator<InSyncReplicas> BY_AGE =
      Comparator.comparingLong(InSyncReplicas::view).thenComparingLong(InSyncReplicas::change);

  /** Sorts the nodes. */
  public InSyncReplicas {
    inSync = inSync.stream().sorted().toList();
  }

  /** Reads the set from a message. */
  public static InSyncReplicas of(Standing proto) {
    return new InSyncReplicas(
        proto.getView(),
        proto.getChange(),
        proto.getInSyncList().stream().map(NodeId::new).toList());
  }

  /** The inverse of {@link #of}. */
  public Standing toProto() {
    List<String> names = inSync.stream().map(NodeId::name).toList();
    return Standing.newBuilder().setView(view).setChange(change).addAllInSync(names).build();
  }

  /** Whether the node is in the set. */
  public boolean has(NodeId node) {
    return inSync.contains(node);
  }

  /** The next set of this view, which adds the node. */
  public InSyncReplicas with(NodeId node) {
    return new InSyncReplicas(
        view, change + 1, Stream.concat(inSync.stream(), Stream.of(node)).toList());
  }

  /** The next set of this view, which lacks the node. */
  public InSyncReplicas without(NodeId node) {
    return new InSyncReplicas(
        view, change + 1, inSync.stream().filter(n -> !n.equals(node)).toList());
  }

  /** Whether this set replaces the other. */
  public boolean newerThan(InSyncReplicas other) {
    return compareTo(other) > 0;
  }

  @Override
  public int compareTo(InSyncReplicas other) {
    return BY_AGE.compare(this, other);
  }
}
