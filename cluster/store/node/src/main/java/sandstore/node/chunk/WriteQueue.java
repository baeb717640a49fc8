// SPDX-License-Identifier: Apache-2.0
package sandstore.node.chunk;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.clock.RealTime;

/**
 * The queue of a disk that stores only so many chunks a second ({@code disk NODE limit N}). It
 * serves writes in order, and does not know whether their clients still wait. Thread-safe.
 */
@RealTime("a disk finishes its work during a stop")
final class WriteQueue {
  private static final int MAX_WAITING = 30;

  /** A write that finds the queue full gets no answer for this time, and then fails. */
  private static final long DROP_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final Deque<Thread> waiting = new ArrayDeque<>();
  private volatile int perSecond;
  private long servedNanos = System.nanoTime();

  /** Sets the chunks per second, also for waiting writes. 0 means no limit. */
  synchronized void setLimit(int limit) {
    perSecond = limit;
    if (limit == 0) {
      waiting.clear();
    }
    notifyAll();
  }

  /**
   * Waits until the disk takes this write.
   *
   * @throws DefiniteFailure if the queue is full, or after an interrupt
   */
  void awaitTurn() {
    try {
      if (perSecond > 0) {
        queueUp();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DefiniteFailure(Failure.Code.CANCELLED, "the write left the disk's queue", e);
    }
  }

  private synchronized void queueUp() throws InterruptedException {
    if (waiting.size() >= MAX_WAITING) {
      long end = System.nanoTime() + DROP_NANOS;
      while (perSecond > 0 && end - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
      }
      throw new DefiniteFailure(Failure.Code.TIMEOUT, "the disk's queue is full");
    }
    Thread self = Thread.currentThread();
    waiting.add(self);
    try {
      while (waiting.contains(self) && !self.equals(waiting.peek())) {
        wait();
      }
      while (waiting.contains(self) && nanosToNextTurn() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, nanosToNextTurn());
      }
      servedNanos = System.nanoTime();
    } finally {
      waiting.remove(self);
      notifyAll();
    }
  }

  private long nanosToNextTurn() {
    return perSecond == 0
        ? 0
        : servedNanos + TimeUnit.SECONDS.toNanos(1) / perSecond - System.nanoTime();
  }
}
