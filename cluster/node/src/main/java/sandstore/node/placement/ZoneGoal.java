// SPDX-License-Identifier: Apache-2.0
package sandstore.node.placement;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import sandstore.node.metadata.ReplicaList;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.FaultTolerance;
import sandstore.wire.chunk.PlacementName;
import sandstore.wire.chunk.Redundancy;

/**
 * How many zone failures a chunk should survive: as many as the best placement on the usable nodes.
 * Repair, drain, node removal and the count of under-replicated chunks share this goal. Not
 * thread-safe.
 */
public final class ZoneGoal {
  private final Map<NodeId, String> zones;
  private final List<String> usableZones;
  private final int defaultCopies;
  private final boolean sharedZones;
  private final boolean usesZones;
  private final Map<Redundancy, FaultTolerance> best = new HashMap<>();

  /**
   * Sets the goal for one state of the cluster.
   *
   * @param zones of all members
   * @param usable the members on which chunks can stay
   * @param defaultCopies of a chunk without a policy
   * @param placement if it ignores zones, every chunk meets the goal
   */
  public ZoneGoal(
      Map<NodeId, String> zones,
      Predicate<NodeId> usable,
      int defaultCopies,
      PlacementName placement) {
    this.zones = Map.copyOf(zones);
    this.usableZones = zones.keySet().stream().filter(usable).map(zones::get).toList();
    this.defaultCopies = defaultCopies;
    this.sharedZones = Set.copyOf(zones.values()).size() < zones.size();
    this.usesZones = placement.usesZones();
  }

  /** What a chunk survives with those of its listed nodes that count. */
  public FaultTolerance tolerance(ReplicaList list, Predicate<NodeId> counts) {
    if (!sharedZones) { // the usual cluster; the leader asks this for each list at each tick
      int spare = Math.max(-1, list.count(counts) - list.redundancy().needed());
      return new FaultTolerance(spare, spare);
    }
    List<NodeId> nodes = list.nodes().stream().filter(zones::containsKey).filter(counts).toList();
    return FaultTolerance.ofChunk(list.redundancy(), nodes, zones);
  }

  /**
   * Whether the listed nodes that count survive too few zone failures. Always false if each node
   * has a zone of its own, because the number of replicas decides then.
   */
  public boolean isMissed(ReplicaList list, Predicate<NodeId> counts) {
    return usesZones
        && sharedZones
        && tolerance(list, counts).zones() < best(list.redundancy()).zones();
  }

  /** Whether the others miss the goal, and survive more zone failures together with this node. */
  public boolean dependsOn(ReplicaList list, NodeId node, Predicate<NodeId> others) {
    return isMissed(list, others)
        && tolerance(list, others).zones() < tolerance(list, others.or(node::equals)).zones();
  }

  private FaultTolerance best(Redundancy redundancy) {
    return best.computeIfAbsent(
        redundancy, r -> FaultTolerance.best(usableZones, r.nodes(defaultCopies), r.needed()));
  }
}
