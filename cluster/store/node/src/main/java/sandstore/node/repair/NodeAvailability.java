package sandstore.node.repair;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import sandstore.node.placement.PlacementCandidate;
import sandstore.node.placement.PlacementPolicy;
import sandstore.wire.NodeId;
import sandstore.wire.SiteGroups;
import sandstore.wire.chunk.FaultTolerance;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.chunk.ReplicaList;
import sandstore.wire.chunk.SafetyRule;

/**
 * The nodes as the repair planner sees them.
 *
 * @param replicas wanted replicas of a chunk without a policy
 * @param nodes all members; a node that is not a member counts as gone
 * @param avoid nodes that recently failed to store a copy
 * @param placement chooses the nodes for new replicas
 * @param sites empty in a cluster without sites
 * @param rule with the goals that repair can reach now, on the nodes whose replicas count
 * @param lastingRule with the goals for the time when all nodes are back. It judges each change
 *     that takes a replica away, because an outage must not lower what a chunk survives afterwards
 */
record NodeAvailability(
    int replicas,
    SortedMap<NodeId, NodeStatus> nodes,
    Set<NodeId> avoid,
    PlacementPolicy placement,
    SiteGroups sites,
    SafetyRule rule,
    SafetyRule lastingRule) {
  NodeAvailability(
      int replicas,
      SortedMap<NodeId, NodeStatus> nodes,
      Set<NodeId> avoid,
      PlacementPolicy placement) {
    this(replicas, nodes, avoid, placement, SiteGroups.NONE);
  }

  NodeAvailability(
      int replicas,
      SortedMap<NodeId, NodeStatus> nodes,
      Set<NodeId> avoid,
      PlacementPolicy placement,
      SiteGroups sites) {
    this(
        replicas,
        nodes,
        avoid,
        placement,
        sites,
        new SafetyRule(
            zones(nodes), node -> counts(nodes.get(node)), replicas, placement.usesZones()),
        new SafetyRule(
            zones(nodes), node -> stays(nodes.get(node)), replicas, placement.usesZones()));
  }

  private static Map<NodeId, String> zones(Map<NodeId, NodeStatus> nodes) {
    return Maps.transformValues(nodes, NodeStatus::zone);
  }

  enum Presence {
    /** The node is alive. */
    HERE,
    /** The node is not alive, but the grace period is not over: its replicas still count. */
    AWAY,
    /** The grace period is over: its replicas do not count. */
    GONE
  }

  /**
   * One member.
   *
   * @param draining chunks are being moved away from it; its replicas can still be read
   */
  record NodeStatus(
      NodeId node, String zone, long freeBytes, Presence presence, boolean draining) {}

  boolean isHere(NodeId node) {
    NodeStatus status = nodes.get(node);
    return status != null && status.presence() == Presence.HERE;
  }

  boolean isDraining(NodeId node) {
    NodeStatus status = nodes.get(node);
    return status != null && status.draining();
  }

  /** Whether a sound replica on this node counts. */
  boolean counts(NodeId node) {
    return counts(nodes.get(node));
  }

  private static boolean counts(@Nullable NodeStatus status) {
    return status != null && status.presence() != Presence.GONE && !status.draining();
  }

  /** Whether a node is a member that is not draining. It may be down. */
  boolean stays(NodeId node) {
    return stays(nodes.get(node));
  }

  private static boolean stays(@Nullable NodeStatus status) {
    return status != null && !status.draining();
  }

  /** The same cluster, in which this node is draining, too. */
  NodeAvailability leaving(NodeId node) {
    SortedMap<NodeId, NodeStatus> after = new TreeMap<>(nodes);
    after.computeIfPresent(
        node, (id, s) -> new NodeStatus(id, s.zone(), s.freeBytes(), s.presence(), true));
    return new NodeAvailability(replicas, after, avoid, placement, sites);
  }

  /** What the best placement survives if this node stays, even if it is draining. */
  FaultTolerance goalWith(NodeId node, Redundancy redundancy) {
    return new SafetyRule(
            zones(nodes),
            other -> stays(other) || other.equals(node),
            replicas,
            placement.usesZones())
        .goal(redundancy);
  }

  /**
   * Whether a chunk needs its replica on a node that is to leave. Only replicas on live nodes that
   * stay can take its place. Drain and removal both ask this, so a drained node can be removed.
   */
  boolean holdsBack(ReplicaList list, NodeId leaving, Set<NodeId> faulty) {
    return lastingRule.needs(
        list, leaving, node -> isHere(node) && stays(node) && !faulty.contains(node));
  }

  /** Nodes that are away, within the grace period. */
  List<NodeId> away() {
    return nodes.values().stream()
        .filter(status -> status.presence() == Presence.AWAY)
        .map(NodeStatus::node)
        .toList();
  }

  /** The same cluster after the grace period, if the nodes that are away do not come back. */
  NodeAvailability withoutAwayNodes() {
    SortedMap<NodeId, NodeStatus> left = new TreeMap<>(nodes);
    left.keySet().removeAll(away());
    return new NodeAvailability(replicas, left, avoid, placement, sites);
  }

  /** The same cluster, in which these nodes get no new replicas either. */
  NodeAvailability avoiding(Set<NodeId> more) {
    return new NodeAvailability(
        replicas, nodes, Sets.union(avoid, more), placement, sites, rule, lastingRule);
  }

  /** How many of the given nodes are in the zone of this node. */
  long inZoneOf(NodeId node, List<NodeId> among) {
    return among.stream().filter(other -> zone(other).equals(zone(node))).count();
  }

  /** The members whose zone has at least so many of the given nodes. */
  Set<NodeId> inZonesWith(long atLeast, List<NodeId> among) {
    return Set.copyOf(Sets.filter(nodes.keySet(), node -> inZoneOf(node, among) >= atLeast));
  }

  String zone(NodeId node) {
    NodeStatus status = nodes.get(node);
    return status == null ? "" : status.zone();
  }

  /** Copies or fragments that a chunk should have, if there are as many nodes. */
  int replicas(Redundancy redundancy) {
    return redundancy.nodes(replicas);
  }

  /** Replicas that a chunk should have: no more than there are nodes whose replicas count. */
  int wanted(Redundancy redundancy) {
    return Math.min(
        replicas(redundancy), (int) nodes.keySet().stream().filter(this::counts).count());
  }

  /** All nodes, for the placement policy. Only those that can store a new replica are alive. */
  List<PlacementCandidate> candidates(List<NodeId> excluded) {
    List<PlacementCandidate> candidates = new ArrayList<>();
    for (NodeStatus s : nodes.values()) {
      boolean usable = canStore(s.node()) && !excluded.contains(s.node());
      candidates.add(new PlacementCandidate(s.node(), s.zone(), usable, s.freeBytes()));
    }
    return candidates;
  }

  /** Whether a node can store a new replica. */
  boolean canStore(NodeId node) {
    return isHere(node) && !isDraining(node) && !avoid.contains(node);
  }

  /** Whether a chunk with sound replicas on these nodes has too few, too many, or too few zones. */
  boolean needsRepair(ReplicaList list) {
    int counting = list.count(this::counts);
    int full = replicas(list.redundancy());
    return counting > full
        || (counting < full && counting < wanted(list.redundancy()))
        || rule.missesZones(list, this::counts);
  }
}
