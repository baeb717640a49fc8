package sandstore.node.service;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.ReplicaList;
import sandstore.proto.Holding;
import sandstore.proto.MemberEntry;
import sandstore.wire.NodeId;

/** Counts what would be missing if a node were removed. A pure function; reads no chunk. */
final class NodeRemovalCheck {
  private NodeRemovalCheck() {}

  /**
   * One entry for each member, sorted by name.
   *
   * @param replicas wanted replicas of each chunk, if there are as many nodes
   */
  static List<Holding> of(Namespace namespace, int replicas) {
    Set<NodeId> members = new TreeSet<>();
    for (MemberEntry member : namespace.members().all()) {
      if (member.getState() != MemberEntry.State.REMOVED) {
        members.add(new NodeId(member.getNode()));
      }
    }
    return members.stream().map(node -> of(namespace, replicas, node, members)).toList();
  }

  private static Holding of(Namespace namespace, int replicas, NodeId node, Set<NodeId> members) {
    Set<NodeId> staying = new TreeSet<>(members);
    staying.removeAll(namespace.draining()); // their replicas are being moved, so they do not count
    staying.remove(node);

    var census = namespace.replicaCounts();
    Predicate<ReplicaList> tooFew =
        list ->
            list.redundancy().isCoded()
                || list.count(staying::contains)
                    < Math.min(list.redundancy().nodes(replicas), staying.size());
    return Holding.newBuilder()
        .setNode(node.name())
        .setChunks(census.chunksOn(node))
        .setOnlyCopies(
            census.chunks(
                list -> list.has(node) && list.count(n -> true) <= list.redundancy().needed()))
        .setMissed(census.chunks(list -> list.has(node) && tooFew.test(list)))
        .build();
  }
}
