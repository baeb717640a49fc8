package sandstore.node.repair;

import io.grpc.StatusRuntimeException;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import sandstore.node.chunk.ChunkOrigin;
import sandstore.node.chunk.ChunkStore;
import sandstore.node.chunk.ChunkWriter;
import sandstore.proto.ChunkRef;
import sandstore.proto.ChunkServiceGrpc;
import sandstore.proto.CopyReason;
import sandstore.proto.DataFrame;
import sandstore.proto.Failure;
import sandstore.proto.FetchResponse;
import sandstore.proto.ReadChunkRequest;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.error.Failures;

/**
 * Copies a chunk from another node to this one. The metadata decides whether a replica is sound: a
 * complete replica with other bytes is refused before it gets its final name.
 */
record ReplicaFetcher(NodeId self, ChunkStore store, Channels channels, CopyReason reason) {
  private static final long LIMIT_MILLIS = 5000;

  /** The lowest accepted rate: 2 MB/s. */
  private static final long BYTES_PER_MILLI = 2000;

  /**
   * The deadline for reading from one source. It is not much longer than a slow source needs,
   * because another source can be tried, and because only the deadline detects a lost request.
   */
  static long limitMillis(long length) {
    return LIMIT_MILLIS + length / BYTES_PER_MILLI;
  }

  /**
   * Returns when the copy is durable. If this node already has the chunk, it verifies and keeps it.
   *
   * @param from the sources, tried in this order
   * @param beforeFinish throws if the copy is no longer wanted; called before it gets its name
   * @throws DefiniteFailure CHUNK_CORRUPT or INSUFFICIENT_REPLICAS if the last source is wrong or
   *     unreadable, or the failure of this node; nothing has changed here
   */
  FetchResponse fetch(ChunkRef chunk, List<NodeId> from, Runnable beforeFinish) {
    ChunkKey key = ChunkKey.of(chunk.getId());
    if (hasSound(key, chunk)) {
      deleteDamaged(key, chunk, self);
      return FetchResponse.getDefaultInstance();
    }
    StoreException last =
        new DefiniteFailure(Failure.Code.BAD_REQUEST, "no node to fetch " + key + " from");
    for (NodeId source : from) {
      try {
        copy(key, chunk, source, beforeFinish);
        deleteDamaged(key, chunk, source);
        return FetchResponse.newBuilder()
            .setFrom(source.name())
            .setBytes(chunk.getLength())
            .build();
      } catch (StoreException e) {
        if (e.code() == Failure.Code.STALE_FENCE || e.code() == Failure.Code.NO_SPACE) {
          throw e;
        }
        last = e;
      }
    }
    throw last;
  }

  private void deleteDamaged(ChunkKey key, ChunkRef chunk, NodeId from) {
    if (chunk.getReplicasList().contains(self.name())) {
      store.repaired(key, from.name());
    } else {
      store.dropQuarantined(key, "there is a sound copy");
    }
  }

  private boolean hasSound(ChunkKey key, ChunkRef chunk) {
    if (!store.has(key)) {
      return false;
    }
    try {
      store.verifier().check(key, chunk.getLength(), chunk.getCrc32C());
      return true;
    } catch (DefiniteFailure e) {
      if (e.code() == Failure.Code.DISK_FAILED) {
        throw e;
      }
      return false; // the damaged replica is in quarantine now
    }
  }

  private void copy(ChunkKey key, ChunkRef chunk, NodeId source, Runnable beforeFinish) {
    try (ChunkWriter writer =
        store.begin(key, chunk.getLength(), new ChunkOrigin(source.name(), reason))) {
      Iterator<DataFrame> frames = read(chunk, source);
      while (hasNext(frames, source)) {
        DataFrame frame = frames.next();
        writer.write(frame.getOffset(), frame.getData().asReadOnlyByteBuffer(), frame.getCrc32C());
      }
      if (writer.position() != chunk.getLength() || writer.crc32c() != chunk.getCrc32C()) {
        throw new DefiniteFailure(
            Failure.Code.CHUNK_CORRUPT,
            source + "'s copy of " + key + " is not what the metadata says");
      }
      beforeFinish.run();
      writer.finish();
    }
  }

  private Iterator<DataFrame> read(ChunkRef chunk, NodeId source) {
    var request = ReadChunkRequest.newBuilder().setId(chunk.getId()).setLength(chunk.getLength());
    try {
      return ChunkServiceGrpc.newBlockingStub(channels.to(source))
          .withDeadlineAfter(limitMillis(chunk.getLength()), TimeUnit.MILLISECONDS)
          .read(request.build());
    } catch (StatusRuntimeException e) {
      throw unreadable(source, e);
    }
  }

  private static boolean hasNext(Iterator<DataFrame> frames, NodeId source) {
    try {
      return frames.hasNext();
    } catch (StatusRuntimeException e) {
      throw unreadable(source, e);
    }
  }

  /** With the source's own code, the leader would take its failure for one of this node. */
  private static DefiniteFailure unreadable(NodeId source, StatusRuntimeException e) {
    return new DefiniteFailure(
        Failure.Code.INSUFFICIENT_REPLICAS,
        "cannot read from " + source + ": " + Failures.fromStatus(e, true).getMessage(),
        e);
  }
}
