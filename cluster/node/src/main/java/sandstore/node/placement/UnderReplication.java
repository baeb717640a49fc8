package sandstore.node.placement;

import java.util.Set;
import sandstore.node.metadata.Namespace;
import sandstore.wire.NodeId;

/** Which chunks have fewer live copies than they should. */
public final class UnderReplication {
  private UnderReplication() {}

  /**
   * Counts them from the namespace's replica counts, without a scan of the chunks.
   *
   * @param alive nodes whose copies count
   * @param wanted copies of a chunk without a policy
   * @return how many chunks have fewer
   */
  public static long count(Namespace namespace, Set<NodeId> alive, int wanted) {
    return namespace
        .replicaCounts()
        .chunks(list -> list.count(alive::contains) < list.redundancy().nodes(wanted));
  }
}
