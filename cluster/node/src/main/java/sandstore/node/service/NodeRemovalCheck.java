package sandstore.node.service;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.ReplicaList;
import sandstore.node.placement.ZoneGoal;
import sandstore.proto.Holding;
import sandstore.proto.MemberEntry;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;
import sandstore.wire.chunk.PlacementName;

/** Counts what would be missing if a node were removed. A pure function; reads no chunk. */
final class NodeRemovalCheck {
  private NodeRemovalCheck() {}

  /**
   * One entry for each member, sorted by name.
   *
   * @param replicas wanted replicas of each chunk, if there are as many nodes
   */
  static List<Holding> of(
      Namespace namespace, int replicas, PlacementName placement, SiteMap sites) {
    Map<NodeId, String> zones = new TreeMap<>();
    for (MemberEntry member : namespace.members().all()) {
      if (member.getState() != MemberEntry.State.REMOVED) {
        zones.put(new NodeId(member.getNode()), member.getZone());
      }
    }
    return zones.keySet().stream()
        .map(
            node ->
                of(
                    namespace,
                    replicas,
                    placement,
                    node,
                    Maps.filterKeys(zones, sites::storesChunks)))
        .toList();
  }

  private static Holding of(
      Namespace namespace,
      int replicas,
      PlacementName placement,
      NodeId node,
      Map<NodeId, String> zones) {
    Set<NodeId> staying = new TreeSet<>(zones.keySet());
    staying.removeAll(namespace.draining()); // their replicas are being moved, so they do not count
    staying.remove(node);

    ZoneGoal goal = new ZoneGoal(zones, staying::contains, replicas, placement);
    var census = namespace.replicaCounts();
    Predicate<ReplicaList> tooFew =
        list ->
            list.redundancy().isCoded()
                || goal.dependsOn(list, node, staying::contains)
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
