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
 *
 * <p>Direct I/O is faster with large writes from contiguous memory. So there are also a few buffers
 * for several frames, aligned to huge pages. Only a node that stores large files pays for them.
 */
final class TransferBuffers {
  private static final int DIRECT = 16;

  /** One for each chunk that a put has in flight. */
  private static final int LARGE = 4;

  private static final int LARGE_BYTES = 4 * ChunkSender.DATA_CONNECTION_FRAME_BYTES;

  /**
   * Large direct writes are 1.3 times as fast as small ones from huge pages, but slower without.
   */
  private static final int HUGE_PAGE_BYTES = 2 << 20;

  private final Deque<ByteBuffer> idle = new ArrayDeque<>();
  private final Deque<ByteBuffer> idleLarge = new ArrayDeque<>();
  private int created;
  private boolean largeCreated;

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

  /** Allocates the large buffers, unless they exist. */
  void allocateLarge() {
    synchronized (idleLarge) {
      if (largeCreated) {
        return;
      }
      ByteBuffer all =
          ByteBuffer.allocateDirect(LARGE * LARGE_BYTES + HUGE_PAGE_BYTES - 1)
              .alignedSlice(HUGE_PAGE_BYTES);
      for (int i = 0; i < LARGE; i++) {
        idleLarge.push(all.slice(i * LARGE_BYTES, LARGE_BYTES));
      }
      largeCreated = true;
    }
  }

  /** Returns a cleared buffer for several frames, or for one if no large buffer is free. */
  ByteBuffer takeLarge() {
    synchronized (idleLarge) {
      if (!idleLarge.isEmpty()) {
        return idleLarge.pop().clear();
      }
    }
    return take();
  }

  /** Takes a buffer back. The caller must not use it any more. */
  void release(ByteBuffer buffer) {
    if (buffer.capacity() == LARGE_BYTES) {
      synchronized (idleLarge) {
        idleLarge.push(buffer);
      }
    } else if (buffer.isDirect()) {
      synchronized (idle) {
        idle.push(buffer);
      }
    }
  }
}
