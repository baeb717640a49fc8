package sandstore.node.membership;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import sandstore.node.metadata.MemberTable;
import sandstore.proto.MemberEntry;
import sandstore.wire.NodeId;
import sandstore.wire.settings.NodeSettings;

/**
 * The members that one node knows: those in its start settings and those in the member table,
 * except removed ones. It needs both sources, because a starting node has no table yet, and a
 * founding node enters the table only when it registers. Where they differ, the table wins.
 *
 * @param table the table that this was computed from
 * @param zones the zone of each member
 */
record KnownNodes(MemberTable table, SortedMap<NodeId, String> zones) {
  static KnownNodes of(NodeSettings settings, MemberTable table) {
    TreeMap<NodeId, String> zones = new TreeMap<>();
    settings.nodes().forEach(node -> zones.put(node, settings.zoneOf(node)));
    for (MemberEntry entry : table.all()) {
      NodeId node = new NodeId(entry.getNode());
      if (entry.getState() == MemberEntry.State.REMOVED) {
        zones.remove(node);
      } else {
        zones.put(node, entry.getZone());
      }
    }
    zones.putIfAbsent(settings.node(), settings.zoneOf(settings.node()));
    return new KnownNodes(table, zones);
  }

  List<NodeId> others(NodeId self) {
    return zones.keySet().stream().filter(node -> !node.equals(self)).toList();
  }
}
