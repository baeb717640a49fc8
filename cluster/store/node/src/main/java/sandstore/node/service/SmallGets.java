// SPDX-License-Identifier: Apache-2.0
package sandstore.node.service;

import com.google.protobuf.ByteString;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import sandstore.node.chunk.ChunkReader;
import sandstore.node.chunk.ChunkStore;
import sandstore.proto.ChunkRef;
import sandstore.proto.Manifest;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.clock.RealTime;
import sandstore.wire.transport.EventLoops;

/**
 * Adds the bytes of a small file to its manifest, if this node has a copy. The client then needs
 * one call instead of two.
 *
 * @param readers may block
 */
@RealTime("it waits only for the disk")
record SmallGets(NodeId self, ChunkStore store, Executor readers) {
  /** A slow disk must not delay the manifest, because the client can read from another node. */
  private static final long DISK_MILLIS = 100;

  /**
   * Looks up the manifest on another thread, and adds the bytes. A failed read is no error: without
   * the bytes, the client reads the chunk and finds the cause.
   */
  CompletableFuture<Manifest> withData(Supplier<Manifest> manifest) {
    CompletableFuture<Manifest> answer = new CompletableFuture<>();
    Future<?> timeout =
        EventLoops.SHARED.schedule(
            () -> {
              var unused = answer.completeAsync(manifest, readers);
            },
            DISK_MILLIS,
            TimeUnit.MILLISECONDS);
    return answer
        .completeAsync(() -> addData(manifest.get()), readers)
        .whenComplete((whole, problem) -> timeout.cancel(false));
  }

  private Manifest addData(Manifest manifest) {
    ChunkRef chunk =
        manifest.getChunksCount() == 1 ? manifest.getChunks(0) : ChunkRef.getDefaultInstance();
    if (chunk.getLength() > ChunkRefs.SMALL_BYTES
        || !ChunkRefs.isPlain(chunk)
        || !chunk.getReplicasList().contains(self.name())) {
      return manifest;
    }
    try {
      return manifest.toBuilder().setData(read(chunk)).build();
    } catch (StoreException damagedOrGone) {
      return manifest;
    }
  }

  private ByteString read(ChunkRef chunk) {
    try (ChunkReader reader = store.open(ChunkKey.of(chunk.getId()))) {
      return reader.read(0, chunk.getLength()).getData();
    }
  }
}
