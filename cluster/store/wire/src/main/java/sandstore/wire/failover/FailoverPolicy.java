package sandstore.wire.failover;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.wire.NodeId;

/**
 * Chooses the primary among nodes that hear each other. Pure, and the same for each of those nodes.
 * The first rule that applies decides; "the set" is the newest {@link InSyncReplicas} among them.
 *
 * <ol>
 *   <li>A primary stays. Of several, the one with the highest view stays.
 *   <li>A backup that is in sync in the view of the set, and still in the set, has all acknowledged
 *       entries. The first such backup takes over.
 *   <li>A restarted node cannot know what was acknowledged while it was down. So all nodes of the
 *       set must return: a missing one may have continued alone (Skeen, "Determining the last
 *       process to fail", 1985). If one of them has lost its disk, it cannot say with which nodes
 *       it continued, so the set counts as all nodes.
 *   <li>Each other node must answer or count as dead, because it may be the primary of a partition.
 *   <li>The newest log wins, among the set and the backups that were in sync with an earlier set.
 * </ol>
 *
 * @param nodes all nodes of the cluster, sorted
 */
public record FailoverPolicy(List<NodeId> nodes) {
  /**
   * The outcome of the rules.
   *
   * @param primary the node that leads or takes over; empty while the nodes wait for another node
   * @param inSync the in-sync replicas with which it leads
   * @param reason a clause that says why it leads, or what the nodes wait for
   */
  public record Decision(Optional<NodeId> primary, List<NodeId> inSync, String reason) {
    /** Whether this node leads or takes over. */
    public boolean chooses(NodeId node) {
      return primary.equals(Optional.of(node));
    }
  }

  /**
   * Applies the rules.
   *
   * @param present the state of each node that is alive and has answered, sorted by node; not empty
   * @param unheard the nodes that have not answered, and do not count as dead yet
   */
  public Decision decide(List<HeartbeatState> present, Collection<NodeId> unheard) {
    List<NodeId> heard = present.stream().map(HeartbeatState::id).toList();
    InSyncReplicas newest =
        Collections.max(present.stream().map(HeartbeatState::inSyncReplicas).toList());
    // Of equal elements, max returns the first: the node with the lowest number.
    Optional<HeartbeatState> ready =
        present.stream()
            .filter(node ->
                node.primary()
                    || (node.inSync() && node.view() == newest.view() && newest.has(node.id())))
            .max(Comparator.comparing(HeartbeatState::primary).thenComparing(HeartbeatState::view));
    List<NodeId> kept =
        newest.inSync().stream().filter(n -> heard.contains(n) || unheard.contains(n)).toList();
    if (ready.isPresent()) {
      HeartbeatState next = ready.get();
      String failover =
          "it is in sync, and " + ownerOf(next.view()) + ", which led, does not answer";
      return choose(next, kept, next.primary() ? "it was primary when it last answered" : failover);
    }
    boolean lostDisk = present.stream().anyMatch(node -> hasLostDisk(node, newest));
    List<NodeId> needed = lostDisk ? nodes : newest.inSync();
    List<NodeId> missing = needed.stream().filter(node -> !heard.contains(node)).toList();
    if (!missing.isEmpty()) {
      return waitFor(missing, "may have acknowledged more");
    }
    if (!unheard.isEmpty()) {
      return waitFor(unheard, "may be primary");
    }
    HeartbeatState next =
        present.stream()
            .filter(node -> node.inSync() || needed.contains(node.id()))
            .max(HeartbeatState.BY_LOG.thenComparing(HeartbeatState::inSync))
            .orElseThrow();
    return choose(next, kept, "every in-sync node is running, and its log is longest");
  }

  /**
   * An outdated primary may have filled the disk since. Then only a view's own primary shows it.
   */
  private boolean hasLostDisk(HeartbeatState node, InSyncReplicas set) {
    boolean forgotOwnView = node.id().equals(ownerOf(set.view())) && node.view() < set.view();
    return forgotOwnView || (node.view() == 0 && set.has(node.id()));
  }

  private static Decision choose(HeartbeatState next, List<NodeId> kept, String reason) {
    List<NodeId> inSync = Stream.concat(kept.stream(), Stream.of(next.id())).distinct().toList();
    return new Decision(Optional.of(next.id()), inSync, reason);
  }

  private static Decision waitFor(Collection<NodeId> others, String why) {
    return new Decision(Optional.empty(), List.of(), "waits for " + others + ", which " + why);
  }

  /**
   * The primary of a view. As in Viewstamped Replication (Liskov and Cowling, 2012), the views go
   * round the nodes, so two primaries never share one. Unlike there, a view change needs no votes.
   */
  public NodeId ownerOf(long view) {
    return nodes.get(Math.floorMod(view - 1, nodes.size()));
  }

  /** The lowest view above {@code seen} that belongs to the node. */
  public long nextView(NodeId node, long seen) {
    return seen + 1 + Math.floorMod(nodes.indexOf(node) - seen, nodes.size());
  }

  /**
   * Whether an absent peer can have entries of a view that this node led and has forgotten. That is
   * so from the loss of its disk until it has been in sync with all nodes.
   *
   * @param before whether it was rejoining, or its disk was empty
   * @param entered the set that it stores now
   */
  public boolean isRejoining(boolean before, InSyncReplicas entered) {
    return before && !entered.inSync().containsAll(nodes);
  }
}
