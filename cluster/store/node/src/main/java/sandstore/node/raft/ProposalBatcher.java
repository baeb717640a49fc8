package sandstore.node.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import sandstore.wire.clock.RealTime;

/**
 * Batches concurrent operations for the log. JRaft writes, forces and sends a batch at once, and
 * each of these steps costs more than one operation.
 *
 * <ul>
 *   <li>With few operations in flight, an operation does not wait.
 *   <li>Otherwise operations collect until the batches in flight have finished (group commit).
 *   <li>An operation waits at most 10 ms, even if earlier ones never finish. It must reach the log
 *       on a partitioned leader, too.
 * </ul>
 *
 * @param <T> an operation
 */
@RealTime("batching must continue during a stop")
final class ProposalBatcher<T> {
  /** Batching begins at this number of operations in flight. */
  private static final int MIN_BATCH = 4;

  private static final long MAX_WAIT_NANOS = 10_000_000;

  private final ScheduledExecutorService timer;
  private final Consumer<List<T>> log;

  // All guarded by this.
  private final List<T> waiting = new ArrayList<>();
  private int inFlight;
  private boolean flushScheduled;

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
      batch = takeIfDue();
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
      var unused = timer.schedule(this::flush, MAX_WAIT_NANOS, TimeUnit.NANOSECONDS);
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

  /** Records that an operation in flight has succeeded or failed. */
  void onFinished() {
    List<T> batch;
    synchronized (this) {
      inFlight--;
      batch = takeIfDue();
    }
    submit(batch);
  }

  private List<T> takeIfDue() {
    return inFlight == 0 || inFlight + waiting.size() < MIN_BATCH ? takeAll() : List.of();
  }

  private List<T> takeAll() {

    List<T> batch = List.copyOf(waiting);
    waiting.clear();
    inFlight += batch.size();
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
