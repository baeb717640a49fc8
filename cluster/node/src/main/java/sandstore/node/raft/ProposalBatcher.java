package sandstore.node.raft;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Batches concurrent operations for the log. JRaft writes, forces and sends a batch at once, and
 * each of these steps costs more than one operation.
 *
 * <ul>
 *   <li>With few operations in flight, an operation does not wait.
 *   <li>After a large batch, the next one waits for the same number of operations, because those
 *       clients are about to send again.
 *   <li>An operation waits at most 1 ms, even if earlier ones never finish. It must reach the log
 *       on a partitioned leader, too.
 * </ul>
 *
 * @param <T> an operation
 */
final class ProposalBatcher<T> {
  /** Batching begins at this number of operations in flight. */
  private static final int MIN_BATCH = 4;

  private static final long MAX_WAIT_NANOS = 1_000_000;

  private final ScheduledExecutorService timer;
  private final Consumer<List<T>> log;

  // All guarded by this.
  private final List<T> waiting = new ArrayList<>();
  private final Deque<Batch> inFlight = new ArrayDeque<>();

  /** The size of the last finished batch; 1 if that was small. */
  private int expected = 1;

  private long waitNanos = MAX_WAIT_NANOS;
  private boolean flushScheduled;

  /** Operations that entered the log together. They finish in order. */
  private static final class Batch {
    private final int size;
    private final long since = System.nanoTime();
    private int left;

    Batch(int size) {
      this.size = size;
      this.left = size;
    }
  }

  /**
   * @param log appends a batch; must not block
   */
  ProposalBatcher(ScheduledExecutorService timer, Consumer<List<T>> log) {
    this.timer = timer;
    this.log = log;
  }

  /** Appends the operation, now or with the next batch. */
  void add(T operation) {
    List<T> batch;
    boolean waits;
    synchronized (this) {
      waiting.add(operation);
      batch = takeIfFull();
      waits = !waiting.isEmpty() && !flushScheduled;
      flushScheduled |= waits;
    }
    submit(batch);
    if (waits) {
      scheduleFlush();
    }
  }

  private void scheduleFlush() {
    try {
      var unused = timer.schedule(this::flush, waitNanos, TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException stopping) {
      flush();
    }
  }

  private void flush() {
    List<T> batch;
    synchronized (this) {
      flushScheduled = false;
      batch = takeAll();
    }
    submit(batch);
  }

  /** Records that the oldest operation in flight has succeeded or failed. */
  void onFinished() {
    List<T> batch;
    synchronized (this) {
      Batch oldest = inFlight.peek();
      if (oldest == null) {
        return;
      }
      oldest.left--;
      if (oldest.left > 0) {
        return;
      }
      inFlight.remove();
      expected = oldest.size >= MIN_BATCH ? oldest.size : 1;
      waitNanos = Math.min(MAX_WAIT_NANOS, (System.nanoTime() - oldest.since) / 2);
      batch = takeIfFull();
    }
    submit(batch);
  }

  private List<T> takeIfFull() {
    return waiting.size() >= targetSize() ? takeAll() : List.of();
  }

  private int targetSize() {
    if (expected > 1) {
      return expected;
    }
    int pending = waiting.size() + inFlight.stream().mapToInt(g -> g.left).sum();
    return inFlight.isEmpty() || pending < MIN_BATCH ? 1 : Integer.MAX_VALUE;
  }

  private List<T> takeAll() {
    if (waiting.isEmpty()) {
      return List.of();
    }
    List<T> batch = List.copyOf(waiting);
    waiting.clear();
    inFlight.add(new Batch(batch.size()));
    return batch;
  }

  private void submit(List<T> batch) {
    if (!batch.isEmpty()) {
      log.accept(batch);
    }
  }

  /** Flushes the waiting operations, so that each gets an answer. */
  void close() {
    flush();
  }
}
