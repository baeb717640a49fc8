package sandstore.node.chunk;

import java.io.Closeable;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Semaphore;

/**
 * A fixed number of direct buffers that all chunk reads and writes share. A thread waits until one
 * is free. No thread holds two, and no thread waits for the network while it holds one, so the wait
 * is as short as a disk access.
 */
final class DirectBuffers {
  /** The size of each buffer, and the largest frame. */
  static final int BYTES = 1 << 20;

  /** A store that is opened later in this process reuses the buffers. */
  private static final Deque<ByteBuffer> IDLE = new ArrayDeque<>();

  private final Semaphore free;

  DirectBuffers(int count) {
    this.free = new Semaphore(count);
  }

  /** Gives its buffer back when it is closed. */
  record Loan(DirectBuffers pool, ByteBuffer buffer) implements Closeable {
    @Override
    public void close() {
      synchronized (IDLE) {
        IDLE.push(buffer);
      }
      pool.free.release();
    }
  }

  /** Waits for a buffer, and returns it cleared. */
  Loan borrow() {
    free.acquireUninterruptibly();
    ByteBuffer buffer;
    synchronized (IDLE) {
      buffer = IDLE.isEmpty() ? ByteBuffer.allocateDirect(BYTES) : IDLE.pop();
    }
    return new Loan(this, buffer.clear());
  }
}
