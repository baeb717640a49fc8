package sandstore.node.repair;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.node.journal.Journal;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.PlacedChunk;
import sandstore.proto.ChunkId;
import sandstore.proto.DropRequest;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;

/**
 * Deletes replicas that are too many. Before it deletes one, the other nodes read theirs. It
 * deletes the replica only if the wanted number of others are sound, and are in enough zones. Runs
 * on the repair thread.
 */
final class ExcessReplicas {
  private static final Logger LOG = LoggerFactory.getLogger(ExcessReplicas.class);
  private static final long ANSWER_MILLIS = 3_000;

  private final RepairPeers peers;
  private final Journal journal;
  private final LeaderProposals proposals;
  private final Executor thread;
  private boolean running;

  ExcessReplicas(RepairPeers peers, LeaderProposals proposals, Executor thread) {
    this.peers = peers;
    this.journal = proposals.journal();
    this.proposals = proposals;
    this.thread = thread;
  }

  /**
   * A replica that may be too many.
   *
   * @param key of the whole chunk, or of a fragment
   * @param listed whether the metadata lists it
   */
  private record Extra(PlacedChunk chunk, ChunkKey key, NodeId node, boolean listed) {}

  /**
   * Starts to delete replicas. Does nothing while an earlier round is running.
   *
   * @param removable listed replicas that the planner wants to remove
   */
  void drop(
      ReplicationRepair.Round now,
      ReportedReplicas reported,
      Map<PlacedChunk, NodeId> removable,
      RunningCopies copies) {
    if (running) {
      return;
    }
    List<Extra> candidates = new ArrayList<>();
    removable.forEach(
        (chunk, node) -> candidates.add(new Extra(chunk, chunk.name().toKey(), node, true)));
    for (Map.Entry<ChunkKey, NodeId> unlisted : reported.unlisted()) {
      NodeId node = unlisted.getValue();
      PlacedChunk chunk = now.namespace().chunk(unlisted.getKey().toProto());
      if (chunk == null || chunk.lists(node, unlisted.getKey())) {
        reported.remove(unlisted.getKey(), node);
      } else if (now.cluster().abilities(node).countsAsCopy() && !journal.mayUndoMoves()) {
        candidates.add(new Extra(chunk, unlisted.getKey(), node, false));
      }
    }
    candidates.removeIf(extra -> copies.contains(extra.chunk().name().toKey()));
    List<Extra> extras = nextRound(candidates, reported, now.cluster());
    if (extras.isEmpty()) {
      return;
    }
    running = true;
    var unused =
        journal
            .readLinearizable() // confirms that this node still leads, and has applied every entry
            .thenCompose(fresh ->
                new ReplicaAudit(peers, now.cluster())
                    .findSound(Lists.transform(extras, Extra::chunk), true))
            .thenComposeAsync(sound -> dropAll(extras, sound, now, reported), thread)
            .whenCompleteAsync(
                (done, problem) -> {
                  running = false;
                  if (problem != null) {
                    LOG.info("surplus replicas were not deleted: {}", problem.toString());
                  }
                },
                thread);
  }

  /** As many replicas as one audit takes, of those that are too many by the reports. */
  private static List<Extra> nextRound(
      List<Extra> candidates, ReportedReplicas reported, NodeAvailability cluster) {
    List<Extra> round = new ArrayList<>();
    long bytes = 0;
    for (Extra extra : candidates) {
      if (round.size() == ReplicaAudit.MAX_CHUNKS || bytes >= ReplicaAudit.MAX_BYTES) {
        break;
      }
      Set<NodeId> sound = new HashSet<>(extra.chunk().nodes());
      sound.removeAll(reported.of(extra.chunk().name().toKey()).faulty());
      sound.removeIf(node -> !cluster.serves(node));
      if (isExcess(extra.chunk(), extra.node(), sound, cluster)) {
        round.add(extra);
        bytes += extra.chunk().bytesOnNode();
      }
    }
    return round;
  }

  private CompletableFuture<?> dropAll(
      List<Extra> extras,
      SetMultimap<ChunkId, NodeId> sound,
      ReplicationRepair.Round now,
      ReportedReplicas reported) {

    SetMultimap<NodeId, ChunkId> unlisted = LinkedHashMultimap.create();
    List<CompletableFuture<?>> all = new ArrayList<>();
    // During the audit, a drain may have begun, or the number of copies may have risen.
    Namespace namespace = journal.readLocal().namespace();
    NodeAvailability cluster = now.later().apply(namespace);
    for (Extra extra : extras) {
      ChunkId id = extra.chunk().name().toProto();
      int replicas = cluster.replicas(extra.chunk().redundancy());
      if (!extra.chunk().equals(namespace.chunk(id))
          || !isExcess(extra.chunk(), extra.node(), sound.get(id), cluster)) {
        continue;
      }
      if (extra.listed()) {
        all.add(proposals.propose(RunningCopies.without(extra.chunk(), extra.node(), replicas)));
      } else {
        unlisted.put(extra.node(), extra.key().toProto());
      }
    }
    unlisted
        .asMap()
        .forEach((node, ids) -> all.add(dropUnlisted(node, ids, now.fence(), reported)));
    return CompletableFuture.allOf(all.toArray(CompletableFuture[]::new));
  }

  /**
   * Whether a chunk can lose a replica on this node. That is an unlisted fragment, or any copy.
   *
   * @param sound the listed nodes with a sound replica; those that are draining do not count
   */
  static boolean isExcess(
      PlacedChunk chunk, NodeId node, Set<NodeId> sound, NodeAvailability cluster) {
    int wanted = cluster.replicas(chunk.redundancy());
    Predicate<NodeId> lasting = other -> sound.contains(other) && cluster.stays(other);
    if (chunk.redundancy().isCoded()) {
      return chunk.list().count(lasting) >= wanted
          && !cluster.lastingRule().missesZones(chunk.list(), lasting);
    }
    Predicate<NodeId> others = lasting.and(other -> !other.equals(node));
    return chunk.list().count(others) >= wanted
        && !cluster.rule().missesZones(chunk.list(), others)
        && !cluster.lastingRule().needs(chunk.list().with(node), node, others);
  }

  private CompletableFuture<?> dropUnlisted(
      NodeId node, Collection<ChunkId> ids, FencingIndex.Point fence, ReportedReplicas reported) {
    DropRequest request = DropRequest.newBuilder().setFence(fence.toProto()).addAllIds(ids).build();
    return peers
        .drop(node, ANSWER_MILLIS, request)
        .thenAcceptAsync(done -> ids.forEach(id -> reported.remove(ChunkKey.of(id), node)), thread);
  }
}
