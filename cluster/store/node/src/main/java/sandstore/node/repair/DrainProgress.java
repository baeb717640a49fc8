package sandstore.node.repair;

import com.google.common.collect.Sets;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.PlacedChunk;
import sandstore.node.observe.EventReporter;
import sandstore.proto.Event;
import sandstore.proto.NodeDrained;
import sandstore.proto.Work;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;

/** Reports the progress of draining, and when a node is empty. Not thread-safe. */
final class DrainProgress {
  private final EventReporter reporter;
  private final Map<NodeId, Long> chunksAtStart = new HashMap<>();
  private final Map<NodeId, Long> reported = new HashMap<>();
  private final Set<NodeId> drained = new HashSet<>();

  DrainProgress(EventReporter reporter) {
    this.reporter = reporter;
  }

  /** How many chunks still need their replica on a draining node. */
  static long chunksLeft(
      Namespace namespace, NodeId node, ReportedReplicas reported, NodeAvailability now) {
    long left = namespace.replicaCounts().chunks(list -> now.holdsBack(list, node, Set.of()));
    Set<ChunkKey> unlisted = reported.unlistedOn(node);
    for (ChunkKey key : Sets.union(unlisted, Set.copyOf(reported.faulty()))) {
      PlacedChunk chunk = namespace.chunk(key.toProto());
      if (chunk != null
          && !now.holdsBack(chunk.list(), node, Set.of())
          && NodeRemovalCheck.isNeeded(
              chunk, node, unlisted.contains(key), reported.of(key).faulty(), now)) {
        left++;
      }
    }
    return left;
  }

  /**
   * How many chunks would no longer survive the loss of a site, wherever this node's fragment went.
   */
  static long boundToSite(Namespace namespace, NodeId node, NodeAvailability now) {
    return namespace
        .replicaCounts()
        .chunks(list ->
            list.redundancy().isCoded()
                && list.has(node)
                && !list.lags(now.sites())
                && now.nodes().keySet().stream()
                    .filter(free -> now.stays(free) && !list.has(free))
                    .allMatch(
                        free -> list.moved(list.nodes().indexOf(node), free).lags(now.sites())));
  }

  /** How many fragments on a node could not move, because no live node is without one. */
  static long withoutFreeNode(Namespace namespace, NodeId node, NodeAvailability now) {
    List<NodeId> free =
        now.nodes().keySet().stream().filter(n -> now.abilities(n).acceptsChunks()).toList();
    return namespace
        .replicaCounts()
        .chunks(list ->
            list.redundancy().isCoded()
                && list.has(node)
                && free.stream().filter(n -> !list.has(n)).count()
                    < list.nodes().size() - list.count(n -> now.counts(n) && !n.equals(node)));
  }

  /** Forgets the drains of all other nodes. */
  void retain(Collection<NodeId> draining) {
    drained.retainAll(draining);
    chunksAtStart.keySet().retainAll(draining);
    reported.keySet().retainAll(draining);
  }

  void tick(Namespace namespace, ReportedReplicas reports, NodeAvailability now) {
    retain(namespace.draining());
    for (NodeId node : namespace.draining()) {
      long left = chunksLeft(namespace, node, reports, now);
      long total = chunksAtStart.merge(node, left, Math::max);
      if (!Long.valueOf(left).equals(reported.put(node, left)) && total > 0) {
        Event.Builder event = Event.newBuilder();
        Work.Builder work = event.getRepairProgressBuilder().getWorkBuilder();
        work.setWhat("drain " + node).setDone(total - left).setTotal(total).setFinished(left == 0);
        reporter.report(event);
      }
      if (left > 0) {
        drained.remove(node); // another copy is damaged now, or its node is down
      } else if (drained.add(node)) {
        reporter.report(
            Event.newBuilder().setNodeDrained(NodeDrained.newBuilder().setNode(node.name())));
      }
    }
  }

  void clear() {
    chunksAtStart.clear();
    reported.clear();
    drained.clear();
  }
}
