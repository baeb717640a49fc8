package sandstore.node.repair;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import sandstore.node.chunk.ChunkStore;
import sandstore.node.journal.Journal;
import sandstore.node.metadata.PlacedChunk;
import sandstore.proto.ChunkId;
import sandstore.proto.DropRequest;
import sandstore.proto.DropResponse;
import sandstore.proto.Failure;
import sandstore.proto.FetchRequest;
import sandstore.proto.FetchResponse;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.TrashReason;

/** Runs the repair commands of the leader on this node. Thread-safe. */
public record RepairExecutor(
    NodeId self, ChunkStore store, Journal journal, Channels channels, FencingIndex fencing) {
  /**
   * Copies a chunk from another node to this one. Blocks until it is durable.
   *
   * @throws DefiniteFailure {@code STALE_FENCE}, or the reason why the copy failed
   */
  public FetchResponse fetch(FetchRequest request) {
    FencingIndex.Point fence = FencingIndex.Point.of(request.getFence());
    fencing.passInTerm(fence);
    if (request.getBatchCount() > 0) {
      var fetcher = new BatchFetcher(store, channels, () -> fencing.checkTerm(fence));
      return FetchResponse.newBuilder().addAllStored(fetcher.fetch(request.getBatchList())).build();
    }
    List<NodeId> from = request.getFromList().stream().map(NodeId::new).toList();
    if (request.getFragment() != 0) {
      return new FragmentFetcher(self, store, channels, request.getReason())
          .fetch(request.getChunk(), request.getFragment(), from, () -> fencing.checkTerm(fence));
    }
    return new ReplicaFetcher(self, store, channels, request.getReason())
        .fetch(request.getChunk(), from, () -> fencing.checkTerm(fence));
  }

  /**
   * Moves replicas to the trash if this node's namespace lists them on other nodes only. This
   * namespace must be at least as new as the leader's was.
   *
   * @throws DefiniteFailure {@code STALE_FENCE}; {@code TIMEOUT} if this node has not applied
   *     enough entries, or {@link Journal#mayUndoMoves}
   */
  public DropResponse drop(DropRequest request) {
    FencingIndex.Point fence = FencingIndex.Point.of(request.getFence());
    return fencing.pass(fence, () -> drop(request, fence.index()));
  }

  private DropResponse drop(DropRequest request, long leaderIndex) {
    Journal.Reading now = journal.readLocal();
    if (Long.compareUnsigned(now.appliedIndex(), leaderIndex) < 0) {
      throw new DefiniteFailure(
          Failure.Code.TIMEOUT, self + " has not yet applied entry " + leaderIndex);
    }
    if (journal.mayUndoMoves()) {
      throw new DefiniteFailure(
          Failure.Code.TIMEOUT,
          self + " keeps its replicas until all nodes know where they have moved");
    }
    Set<ChunkKey> excess = new LinkedHashSet<>();
    for (ChunkId id : request.getIdsList()) {
      PlacedChunk chunk = now.namespace().chunk(id);
      if (chunk != null && !chunk.lists(self, ChunkKey.of(id))) {
        excess.add(ChunkKey.of(id));
      }
    }
    int dropped = store.trash(excess, TrashReason.EXCESS.text());
    return DropResponse.newBuilder().setDropped(dropped).build();
  }
}
