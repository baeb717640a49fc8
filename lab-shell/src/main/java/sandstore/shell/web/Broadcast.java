// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Gives the same batches of frames to all viewers. A viewer that does not read delays no other, and
 * later gets the whole state instead. Thread-safe.
 */
final class Broadcast {
  static final int QUEUED_BATCHES = 64;

  private final Set<BlockingQueue<byte[]>> viewers = ConcurrentHashMap.newKeySet();

  /** Returns the queue of a new viewer, which begins with the whole state. */
  BlockingQueue<byte[]> join(byte[] whole) {
    BlockingQueue<byte[]> queue = new ArrayBlockingQueue<>(QUEUED_BATCHES);
    queue.add(whole);
    viewers.add(queue);
    return queue;
  }

  void leave(BlockingQueue<byte[]> viewer) {
    viewers.remove(viewer);
  }

  int size() {
    return viewers.size();
  }

  /**
   * @param whole the state after the batch
   */
  synchronized void send(byte[] batch, Supplier<byte[]> whole) {
    for (BlockingQueue<byte[]> queue : viewers) {
      if (!queue.offer(batch)) {
        queue.clear();
        queue.add(whole.get());
      }
    }
  }
}
