// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.chunk;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import sandstore.proto.ChunkRef;
import sandstore.wire.NodeId;

/**
 * Says what a chunk survives, and whether a change leaves it less safe than it must be.
 *
 * <p>The <i>goal</i> of a chunk is what its best placement on the staying nodes survives. A change
 * is allowed if the chunk then survives as much as before, or still meets its goal. That must hold
 * for nodes and for zones. The caller says which replicas are sound.
 *
 * <p>Removal, drain, repair, rebalancing, {@code mv}, {@code cp} and the screens all ask this
 * class. They judge chunks, so the answer covers each file, older version and safe version that
 * owns one. Not thread-safe.
 */
public final class SafetyRule {
  private final Map<NodeId, String> zones;
  private final List<String> stayingZones;
  private final int defaultCopies;
  private final boolean sharedZones;
  private final boolean usesZones;
  private final Map<Redundancy, FaultTolerance> goals = new HashMap<>();

  /**
   * Sets the goals for one state of the cluster.
   *
   * @param zones of all members; a replica on another node never counts
   * @param staying the members on which chunks can stay
   * @param defaultCopies of a chunk without a policy
   * @param usesZones false if the placement ignores zones; then no chunk misses any
   */
  public SafetyRule(
      Map<NodeId, String> zones, Predicate<NodeId> staying, int defaultCopies, boolean usesZones) {
    this.zones = Map.copyOf(zones);
    this.stayingZones = zones.keySet().stream().filter(staying).map(zones::get).toList();
    this.defaultCopies = defaultCopies;
    this.sharedZones = Set.copyOf(zones.values()).size() < zones.size();
    this.usesZones = usesZones;
  }

  /** A rule that only describes chunks. Its goals are those of one copy. */
  public static SafetyRule inZones(Map<NodeId, String> zones) {
    return new SafetyRule(zones, node -> true, 1, true);
  }

  /** What a chunk survives with those of its listed replicas that are sound. */
  public FaultTolerance survives(ReplicaList list, Predicate<NodeId> sound) {
    if (!sharedZones) { // the usual cluster; the leader asks this for each list at each tick
      int spare = Math.max(-1, spare(list, sound));
      return new FaultTolerance(spare, spare);
    }
    return FaultTolerance.of(
        list.nodes().stream().filter(zones::containsKey).filter(sound).map(zones::get).toList(),
        list.redundancy().needed());
  }

  /** What the best placement on the staying nodes survives. */
  public FaultTolerance goal(Redundancy redundancy) {
    return goals.computeIfAbsent(
        redundancy, r -> FaultTolerance.best(stayingZones, r.nodes(defaultCopies), r.needed()));
  }

  /** The lowest goal of the chunks of a file. */
  public FaultTolerance goal(List<ChunkRef> chunks) {
    return chunks.stream()
        .map(chunk -> goal(Redundancy.of(chunk)))
        .reduce(FaultTolerance.NOTHING_TO_LOSE, FaultTolerance::and);
  }

  /**
   * Whether the sound replicas survive fewer zone failures than the goal. Always false if each node
   * has a zone of its own, because the number of replicas decides then.
   */
  public boolean missesZones(ReplicaList list, Predicate<NodeId> sound) {
    return usesZones
        && sharedZones
        && survives(list, sound).zones() < goal(list.redundancy()).zones();
  }

  /**
   * Whether a chunk may change from one list of sound replicas to another. Fewer staying nodes
   * lower the goal of copies, down to one. A code always needs all its fragments.
   */
  public boolean allows(
      ReplicaList before,
      Predicate<NodeId> soundBefore,
      ReplicaList after,
      Predicate<NodeId> soundAfter) {
    Redundancy redundancy = before.redundancy();
    int wantedSpare =
        redundancy.isCoded() ? redundancy.parity() : Math.max(0, goal(redundancy).nodes());
    boolean losesZone =
        missesZones(after, soundAfter)
            && survives(after, soundAfter).zones() < survives(before, soundBefore).zones();
    return !losesZone
        && spare(after, soundAfter) >= Math.min(spare(before, soundBefore), wantedSpare);
  }

  /**
   * Whether a chunk needs its replica on a listed node. That replica counts as sound, because even
   * a damaged one may have the last good blocks.
   *
   * @param sound says which of the other nodes have a sound replica
   */
  public boolean needs(ReplicaList list, NodeId node, Predicate<NodeId> sound) {
    return list.has(node)
        && !allows(list, sound.or(node::equals), list, sound.and(other -> !other.equals(node)));
  }

  /**
   * Whether one file may take the place of another. It must be stored to survive as much as the old
   * one does, or as much as its folder asks. And it must have now what a write needs for its
   * answer, unless the old one has less. Repair adds the rest, as after a write.
   *
   * @param before what the old file survives now
   * @param now what the new file survives now
   * @param stored the goal of the new file
   * @param minReplicas the cluster's minimum of copies for a commit
   */
  public boolean allowsReplacement(
      FaultTolerance before,
      FaultTolerance now,
      FaultTolerance stored,
      Redundancy ofFolder,
      int minReplicas) {
    FaultTolerance required = before.and(goal(ofFolder));
    return stored.nodes() >= required.nodes()
        && (!usesZones || stored.zones() >= required.zones())
        && now.nodes() >= Math.min(required.nodes(), minReplicas - 1);
  }

  /** How many more replicas there are than a reader needs; negative if there are too few. */
  private int spare(ReplicaList list, Predicate<NodeId> sound) {
    return list.count(node -> zones.containsKey(node) && sound.test(node))
        - list.redundancy().needed();
  }
}
