package sandstore.node.service;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import sandstore.node.disk.DiskFile;
import sandstore.wire.chunk.ChunkSender;

/**
 * Buffers for one frame each, for data connections. A few direct buffers are reused. If all are in
 * use, the caller gets a new buffer on the heap: a transfer can wait long for its peer, and must
 * not block others.
 */
final class TransferBuffers {
  private static final int DIRECT = 16;

  private final Deque<ByteBuffer> idle = new ArrayDeque<>();
  private int created;

  /** Returns a cleared buffer. A direct one is aligned for {@link DiskFile#bypassCache}. */
  ByteBuffer take() {
    synchronized (idle) {
      if (!idle.isEmpty()) {
        return idle.pop().clear();
      }
      if (created < DIRECT) {
        created++;
        int bytes = ChunkSender.DATA_CONNECTION_FRAME_BYTES;
        return ByteBuffer.allocateDirect(bytes + DiskFile.BLOCK_BYTES - 1)
            .alignedSlice(DiskFile.BLOCK_BYTES);
      }
    }
    return ByteBuffer.allocate(ChunkSender.DATA_CONNECTION_FRAME_BYTES);
  }

  /** Takes a buffer back. The caller must not use it any more. */
  void release(ByteBuffer buffer) {
    if (buffer.isDirect()) {
      synchronized (idle) {
        idle.push(buffer);
      }
    }
  }
}
