// SPDX-License-Identifier: Apache-2.0
package sandstore.node.service;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import sandstore.node.chunk.ChunkOrigin;
import sandstore.node.chunk.ChunkStore;
import sandstore.node.chunk.ChunkWriter;
import sandstore.proto.Failure;
import sandstore.proto.ReplicaOutcome;
import sandstore.proto.WriteHeader;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.checksum.Crc32c;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.data.DataConnection;

/**
 * This node's replica of an incoming chunk. A disk failure does not throw: it becomes the outcome.
 *
 * <p>A cached replica writes each frame at once, and the kernel sends it on from the page cache.
 * Any other write waits for the device, so it comes after the forwarding, in {@link #flush}. A dry
 * run only verifies the frames. Not thread-safe.
 */
final class LocalReplica {
  private static final long CACHED_FILE_BYTES = 64 << 20;

  private final NodeId self;
  private final boolean dryRun;
  private @Nullable ChunkWriter writer;
  private @Nullable DefiniteFailure problem;
  private boolean hasUnwritten;

  /**
   * @param sender the client, or the node before this one
   * @throws DefiniteFailure {@code BAD_REQUEST} if the header is not valid
   */
  LocalReplica(NodeId self, ChunkStore store, WriteHeader header, NodeId sender) {
    this.self = self;
    this.dryRun = header.getDryRun();
    ChunkKey key = ChunkEndpoint.key(header.getId());
    try {
      writer = dryRun ? null : store.begin(key, header.getLength(), ChunkOrigin.written(sender));
    } catch (DefiniteFailure e) {
      if (e.code() == Failure.Code.BAD_REQUEST) {
        throw e;
      }
      problem = e;
    }
    if (writer != null && !isWorthCaching(sender, key, header.getLength())) {
      writer.bypassCache();
    }
  }

  /**
   * Readers ask the head of the chain first, so only its replica is worth the memory. The head
   * caches only the beginning of a large file, because the rest would push other files out. Each of
   * these two limits makes a large put 1.1 times as fast.
   */
  static boolean isWorthCaching(NodeId sender, ChunkKey key, long length) {
    return !sender.isNode() && isNearStartOfFile(key, length);
  }

  /**
   * The position is an estimate from the stored length: it is too low for a short last chunk, a
   * compressed chunk or a fragment.
   */
  static boolean isNearStartOfFile(ChunkKey key, long length) {
    return key.index() * length < CACHED_FILE_BYTES;
  }

  boolean takesBytes() {
    return writer != null || dryRun;
  }

  boolean hasFailed() {
    return problem != null;
  }

  /** Whether a write waits for the device. Few large writes are faster then. */
  boolean writesDirectly() {
    return writer != null && !writer.canSend();
  }

  /**
   * Verifies the next frame. The caller keeps its bytes until {@link #flush}.
   *
   * @throws DefiniteFailure {@code CHUNK_CORRUPT} if the frame does not have this checksum
   */
  void add(long offset, ByteBuffer frame, int crc32c) {
    boolean sound =
        writer == null ? Crc32c.of(frame) == crc32c : writer.verifyAndAdd(offset, frame, crc32c);
    if (!sound) {
      throw new DefiniteFailure(
          Failure.Code.CHUNK_CORRUPT,
          "the frame at " + offset + " was damaged on its way to " + self);
    }
    hasUnwritten = writesDirectly();
    if (!hasUnwritten) {
      write(frame);
    }
  }

  /**
   * Writes the frames that {@link #add} has not written.
   *
   * @param frames all bytes since the last call
   */
  void flush(ByteBuffer frames) {
    if (hasUnwritten) {
      hasUnwritten = false;
      write(frames);
    }
  }

  private void write(ByteBuffer bytes) {
    try {
      if (writer != null) {
        writer.writeAccepted(bytes);
      }
    } catch (DefiniteFailure e) {
      problem = e;
      writer = null; // it has deleted what it had written
    }
  }

  /** Sends written bytes from the page cache; null if they are not there. */
  DataConnection.@Nullable Source source(long offset) {
    ChunkWriter file = writer;
    return file != null && file.canSend()
        ? (done, left, to) -> file.send(offset + done, left, to)
        : null;
  }

  /** Forces the replica to disk. Returns its CRC32C, or 0 if none was stored. */
  int finish() {
    try {
      return writer == null ? 0 : writer.finish().crc32c();
    } catch (DefiniteFailure e) {
      problem = e;
      return 0;
    }
  }

  ReplicaOutcome.Builder outcome() {
    ReplicaOutcome.Builder outcome = ReplicaOutcome.newBuilder().setNode(self.name());
    return problem == null
        ? outcome.setStored(!dryRun)
        : outcome.setProblem(String.valueOf(problem.getMessage())).setCode(problem.code());
  }

  /** Deletes an unfinished replica. */
  void discard() {
    if (writer != null) {
      writer.close();
    }
  }
}
