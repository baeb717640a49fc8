package sandstore.lab.view;

import java.util.Optional;
import java.util.OptionalLong;
import sandstore.proto.ChunkCounts;
import sandstore.proto.DiskSpaceChanged;
import sandstore.proto.Event;
import sandstore.proto.NodeRule;
import sandstore.proto.ReplicationCounted;
import sandstore.wire.NodeId;

/**
 * Folds the events of chunks and files, and the leader's count of both. A node's number of files
 * comes from {@code Applied}: file events repeat after a start or a gap, so they cannot be counted.
 *
 * <p>The leader's count can mislead: right after a kill, it still includes the copies on the dead
 * node. So the view accepts a count only if
 *
 * <ul>
 *   <li>it comes from the current leader,
 *   <li>it includes every change that the view has seen,
 *   <li>the leader knew which nodes are quarantined, and
 *   <li>every node that the leader believed alive is running and can reach the leader.
 * </ul>
 *
 * <p>Any event that could change the count makes it unknown.
 */
final class StoreEventCases {
  private StoreEventCases() {}

  static void replicaCorrupt(ViewDraft view, NodeDraft node, Event event) {
    counts(node, event.getReplicaCorrupt().getCounts());
    view.forgetCounts();
  }

  /** The view's rule for an injected limit follows the space that is really left. */
  static void diskSpace(ViewDraft view, NodeDraft node, DiskSpaceChanged space) {
    if (space.getInjected()) {
      view.before()
          .nodeFault(node.id)
          .filter(NodeRule::getDiskFull)
          .ifPresent(rule ->
              view.nodeRule(rule.toBuilder().setDiskLeft(space.getFreeBytes()).build(), true));
    } else {
      node.edit().setDiskFull(space.getFull());
    }
  }

  static void counts(NodeDraft node, ChunkCounts disk) {
    node.edit()
        .setChunks(disk.getChunks())
        .setChunkBytes(disk.getBytes())
        .setCorruptChunks(disk.getCorrupt());
  }

  static void replicaRepaired(ViewDraft view, NodeDraft node, Event event) {
    counts(node, event.getReplicaRepaired().getCounts());
    view.ageCounts();
  }

  /** The leader applies an entry first. Later reports of the same index change nothing. */
  static void namespaceChanged(ViewDraft view, NodeDraft node, long index) {
    if (isLeader(view, node) && index > view.namespaceIndex) {
      view.namespaceIndex = index;
      view.ageCounts();
    }
  }

  static void replicationCounted(ViewDraft view, NodeDraft node, Event event) {
    ReplicationCounted count = event.getReplicationCounted();
    if (count.hasCopies()) {
      view.repair = view.repair.withHealth(view.repair.health().with(count.getCopies()));
    }
    if (count.hasCopies() && isLeader(view, node)) {
      // Without consensus, a new primary can have a shorter log than the one that set a drain.
      RepairState known =
          view.repair.drainingIndex() > node.state().getLastIndex()
              ? view.repair.rewoundTo(0)
              : view.repair;
      view.repair =
          known.withDraining(NodeDraft.names(count.getDrainingList()), count.getAppliedIndex());
    }
    if (count.hasLag() && isLeader(view, node)) {
      view.sites = view.sites.with(count.getLag());
    }
    if (!isLeader(view, node) || !allReachable(view, node.id, count)) {
      return;
    }
    boolean awaitsReports = awaitsReports(view.before(), count);
    if (count.getAppliedIndex() >= view.namespaceIndex) {
      setCounts(view, node, count, awaitsReports);
    }
    Optional<ReplicationCounted> recent =
        Optional.of(count).filter(c -> !awaitsReports || c.getUnderReplicated() > 0);
    view.repair = view.repair.withHealth(view.repair.health().withRecent(recent));
  }

  private static void setCounts(
      ViewDraft view, NodeDraft node, ReplicationCounted count, boolean awaitsReports) {
    view.namespaceIndex = count.getAppliedIndex();
    view.files = OptionalLong.of(count.getFiles());
    view.chunks = OptionalLong.of(count.getChunks());
    view.underReplicated =
        count.getUnderReplicated() == 0
                && (awaitsReports || missesReturnedZone(view.before(), node.id, count))
            ? OptionalLong.empty()
            : OptionalLong.of(count.getUnderReplicated());
    view.repair =
        view.repair.withHealth(
            RepairState.ChunkHealth.of(
                count.hasTolerance() && !awaitsReports ? count.getTolerance() : null,
                count.getBlocked(),
                count.getRisks(),
                count.getCopies()));
  }

  /**
   * Whether the count may include copies that a node lost while it was down. The leader does not
   * notice a quick restart at once, but the view does: a new process counts its orphans only when
   * it has compared its disk with the namespace.
   */
  private static boolean awaitsReports(ClusterView view, ReplicationCounted count) {
    return count.getChunks() > 0
        && (count.getAwaitsReports()
            || view.nodeIds(NodeView::alive).stream()
                .filter(node -> count.getBelievedAliveList().contains(node.name()))
                .anyMatch(node -> !view.repairState().orphans().containsKey(node)));
  }

  /**
   * With zones, a node that returns can raise the number, because chunks must spread to it. So 0
   * says nothing until the leader has heard that node.
   */
  private static boolean missesReturnedZone(
      ClusterView view, NodeId leader, ReplicationCounted count) {
    return count.hasTolerance()
        && view.hasSharedZones()
        && view.nodeIds(n -> n.alive() || n.process() == NodeView.Process.STARTING).stream()
            .anyMatch(
                n -> view.connected(n, leader) && !count.getBelievedAliveList().contains(n.name()));
  }

  private static boolean isLeader(ViewDraft view, NodeDraft node) {
    return view.before().leader().map(n -> n.id().equals(node.id)).orElse(false);
  }

  private static boolean allReachable(ViewDraft view, NodeId counter, ReplicationCounted count) {
    return count.getBelievedAliveList().stream()
        .map(NodeId::new)
        .filter(n -> !n.equals(counter))
        .allMatch(n ->
            view.before().hasNode(n, known -> runsAsCounted(known, count))
                && !view.before().blocks(n, counter));
  }

  private static boolean runsAsCounted(NodeView node, ReplicationCounted count) {
    return count.getRisks().getUnsavedList().stream()
            .anyMatch(unsaved -> unsaved.getNode().equals(node.id().name()))
        ? node.process() == NodeView.Process.QUARANTINED
        : node.alive();
  }
}
