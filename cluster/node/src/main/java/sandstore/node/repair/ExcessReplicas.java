package sandstore.node.repair;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.node.journal.Journal;
import sandstore.node.metadata.PlacedChunk;
import sandstore.node.metadata.ReplicaList;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkRef;
import sandstore.proto.DropRequest;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;

/**
 * Deletes replicas that are too many. Before it deletes one, it asks the other nodes. It deletes
 * the replica only if the wanted number of others are sound, and are in enough zones. Runs on the
 * repair thread.
 */
final class ExcessReplicas {
  private static final Logger LOG = LoggerFactory.getLogger(ExcessReplicas.class);
  private static final long ANSWER_MILLIS = 3_000;
  private static final int MAX_AT_ONCE = 500;

  private final RepairCalls calls;
  private final Journal journal;
  private final Executor thread;
  private boolean running;

  ExcessReplicas(RepairCalls calls, Journal journal, Executor thread) {
    this.calls = calls;
    this.journal = journal;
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
    List<Extra> extras = new ArrayList<>();
    removable.forEach(
        (chunk, node) -> extras.add(new Extra(chunk, chunk.name().toKey(), node, true)));
    var reports = new ArrayList<>(reported.unlisted());
    Collections.shuffle(reports); // or replicas that must stay could fill every round
    for (Map.Entry<ChunkKey, NodeId> unlisted : reports) {
      NodeId node = unlisted.getValue();
      PlacedChunk chunk = now.namespace().chunk(unlisted.getKey().toProto());
      if (chunk == null || chunk.lists(node, unlisted.getKey())) {
        reported.remove(unlisted.getKey(), node);
      } else if (extras.size() < MAX_AT_ONCE
          && chunk.nodes().size() >= now.cluster().replicas(chunk.redundancy())) {
        extras.add(new Extra(chunk, unlisted.getKey(), node, false));
      }
    }
    extras.removeIf(extra -> copies.contains(extra.chunk().name().toKey()));
    if (journal.mayUndoMoves()) {
      extras.removeIf(extra -> !extra.listed());
    }
    if (extras.isEmpty()) {
      return;
    }
    running = true;
    var unused =
        journal
            .readLinearizable() // confirms that this node still leads, and has applied every entry
            .thenCompose(fresh -> findSound(extras))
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

  /** Returns the listed nodes that have a sound replica of each chunk. */
  private CompletableFuture<SetMultimap<ChunkId, NodeId>> findSound(List<Extra> extras) {
    SetMultimap<NodeId, ChunkRef> byNode = HashMultimap.create();
    for (Extra extra : extras) {
      extra.chunk().nodes().forEach(node -> byNode.put(node, extra.chunk().toProto()));
    }
    SetMultimap<ChunkId, NodeId> sound = HashMultimap.create();
    List<CompletableFuture<?>> answers = new ArrayList<>();
    for (NodeId node : byNode.keySet()) {
      var answer = calls.soundReplicas(node, ANSWER_MILLIS, byNode.get(node));
      answers.add(
          answer.thenAcceptAsync(ids -> ids.keySet().forEach(id -> sound.put(id, node)), thread));
    }
    return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
        .thenApply(done -> sound);
  }

  private CompletableFuture<?> dropAll(
      List<Extra> extras,
      SetMultimap<ChunkId, NodeId> sound,
      ReplicationRepair.Round now,
      ReportedReplicas reported) {

    SetMultimap<NodeId, ChunkId> unlisted = HashMultimap.create();
    List<CompletableFuture<?>> all = new ArrayList<>();
    for (Extra extra : extras) {
      ChunkId id = extra.chunk().name().toProto();
      int replicas = now.cluster().replicas(extra.chunk().redundancy());
      Set<NodeId> others = new HashSet<>(sound.get(id));
      if (extra.listed()) {
        others.remove(extra.node());
      }
      if (!areEnough(extra.chunk(), others, now.cluster())) {
        continue;
      }
      if (extra.listed()) {
        all.add(
            LeaderTerm.propose(
                journal,
                RunningCopies.without(extra.chunk(), extra.node(), replicas)
                    .addAllSites(calls.channels().sites().groups().sites())));
      } else {
        unlisted.put(extra.node(), extra.key().toProto());
      }
    }
    unlisted
        .asMap()
        .forEach((node, ids) -> all.add(dropUnlisted(node, ids, now.fence(), reported)));
    return CompletableFuture.allOf(all.toArray(CompletableFuture[]::new));
  }

  /** Whether a chunk needs no replicas but those on these listed nodes. */
  static boolean areEnough(PlacedChunk chunk, Set<NodeId> sound, NodeAvailability cluster) {
    return sound.size() >= cluster.replicas(chunk.redundancy())
        && !cluster.zoneGoal().isMissed(ReplicaList.of(chunk), sound::contains);
  }

  private CompletableFuture<?> dropUnlisted(
      NodeId node, Collection<ChunkId> ids, FencingIndex.Point fence, ReportedReplicas reported) {
    DropRequest request = DropRequest.newBuilder().setFence(fence.toProto()).addAllIds(ids).build();
    return calls
        .repair(node, ANSWER_MILLIS, stub -> stub.drop(request))
        .thenAcceptAsync(done -> ids.forEach(id -> reported.remove(ChunkKey.of(id), node)), thread);
  }
}
