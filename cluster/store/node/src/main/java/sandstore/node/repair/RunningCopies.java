package sandstore.node.repair;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import sandstore.node.metadata.PlacedChunk;
import sandstore.node.observe.EventReporter;
import sandstore.proto.ChunkId;
import sandstore.proto.CopyReason;
import sandstore.proto.Event;
import sandstore.proto.FetchRequest;
import sandstore.proto.FetchResponse;
import sandstore.proto.Operation;
import sandstore.proto.ReplaceReplicas;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.events.EventSampler;

/**
 * The copies that are running. First the target node fetches and verifies the chunk, then the
 * leader proposes the new list of nodes. If the proposal is lost, the target node reports the
 * replica as unlisted. Runs on the repair thread.
 */
final class RunningCopies {
  /** Added to the deadlines of the sources. */
  private static final long LIMIT_MILLIS = 5000;

  private final RepairPeers peers;
  private final FetchBatches batches;
  private final LeaderProposals proposals;
  private final Executor thread;
  private final EventReporter reporter;
  private final Map<ChunkKey, PlacedChunk> running = new HashMap<>();
  private final Map<NodeId, Integer> load = new HashMap<>();
  private final EventSampler<CopyReason.Task> sampler = new EventSampler<>(0);

  RunningCopies(
      RepairPeers peers, LeaderProposals proposals, Executor thread, EventReporter reporter) {
    this.peers = peers;
    this.batches = new FetchBatches(peers);
    this.proposals = proposals;
    this.thread = thread;
    this.reporter = reporter;
  }

  boolean contains(ChunkKey chunk) {
    return running.containsKey(chunk);
  }

  int size() {
    return running.size();
  }

  /** The copies that have a call of their own. */
  int singles() {
    return running.size() - batches.size();
  }

  FetchBatches batches() {
    return batches;
  }

  /** How many of the chunks that are being copied satisfy the condition. */
  long count(Predicate<ChunkKey> condition) {
    return running.keySet().stream().filter(condition).count();
  }

  /** The total length of all chunks that are being copied. */
  long bytes() {
    return running.values().stream().mapToLong(PlacedChunk::bytesOnNode).sum();
  }

  /** The number of single copies in which a node takes part. */
  int load(NodeId node) {
    return load.getOrDefault(node, 0);
  }

  /**
   * Starts a copy.
   *
   * @param from the sources, tried in this order
   * @param batched whether the copy waits for {@link FetchBatches#send}
   * @return completes on the repair thread
   */
  CompletableFuture<?> begin(
      PlacedChunk chunk,
      RepairAction.Copy copy,
      List<NodeId> from,
      FencingIndex.Point fence,
      boolean batched) {
    ChunkKey key = chunk.name().toKey();
    NodeId source = from.get(0);
    running.put(key, chunk);
    List<NodeId> busy = batched ? List.of() : List.of(source, copy.to());
    busy.forEach(node -> load.merge(node, 1, Integer::sum));
    FetchRequest request =
        FetchRequest.newBuilder()
            .setFence(fence.toProto())
            .setChunk(chunk.toProto())
            .setFragment(copy.fragment())
            .setReason(
                sampler.admitChunk(copy.reason().getTask())
                    ? copy.reason()
                    : copy.reason().toBuilder().clearChoices().build())
            .addAllFrom(from.stream().map(NodeId::name).toList())
            .build();
    long limit = LIMIT_MILLIS + from.size() * ReplicaFetcher.limitMillis(chunk.length());
    return (batched ? batches.add(copy.to(), request) : peers.fetch(copy.to(), limit, request))
        .thenCompose(fetched -> replaceNodes(chunk, copy, fence).thenApply(done -> fetched))
        .whenCompleteAsync(
            (fetched, problem) -> {
              running.remove(key);
              busy.forEach(node -> load.merge(node, -1, Integer::sum));
              if (batched) {
                batches.onEnded();
              }
              if (problem == null) {
                reportDone(chunk, copy, fetched);
              }
            },
            thread);
  }

  private CompletableFuture<?> replaceNodes(
      PlacedChunk chunk, RepairAction.Copy copy, FencingIndex.Point fence) {
    if (chunk.replicas().contains(copy.to()) && copy.drop().isEmpty()) {
      return CompletableFuture.completedFuture(null); // the list of nodes stays the same
    }
    Operation.Builder operation = Operation.newBuilder();
    change(operation, chunk)
        .setId(id(chunk, copy))
        .addAdd(copy.to().name())
        .addAllRemove(copy.drop().stream().map(NodeId::name).toList())
        .setDecidedIndex(fence.index());
    return proposals.propose(operation);
  }

  /**
   * The operation that removes a node from a chunk's list.
   *
   * @param others it changes nothing if fewer other nodes are listed when it is applied
   */
  static Operation.Builder without(PlacedChunk chunk, NodeId node, int others) {
    Operation.Builder operation = Operation.newBuilder();
    change(operation, chunk).addRemove(node.name()).setAtLeast(others);
    return operation;
  }

  private static ReplaceReplicas.Builder change(Operation.Builder operation, PlacedChunk chunk) {
    return operation
        .getReplaceReplicasBuilder()
        .setId(chunk.name().toProto())
        .setCrc32C(chunk.crc32c());
  }

  private static ChunkId id(PlacedChunk chunk, RepairAction.Copy copy) {
    return chunk.name().toKey().withFragment(copy.fragment()).toProto();
  }

  private void reportDone(PlacedChunk chunk, RepairAction.Copy copy, FetchResponse fetched) {
    Event.Builder event = Event.newBuilder();
    event
        .getRepairDoneBuilder()
        .setId(id(chunk, copy))
        .setRebuilt(fetched.getRebuilt() ? chunk.bytesOnNode() : 0)
        .setFrom(fetched.getFrom())
        .setTo(copy.to().name())
        .setReason(copy.reason().toBuilder().clearChoices())
        .setBytes(fetched.getBytes());
    reporter.report(event);
  }
}
