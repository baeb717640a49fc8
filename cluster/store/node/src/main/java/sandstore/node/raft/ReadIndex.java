package sandstore.node.raft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.error.RaftError;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import sandstore.node.journal.Journal.Reading;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.clock.RealTime;

/**
 * Linearizable reads by ReadIndex (Ongaro's thesis, section 6.4). The leader records its commit
 * index, and confirms its leadership with a round of heartbeats. The reading node then waits until
 * it has applied that index. There are no leases: they rely on clocks, and fail if a process is
 * paused.
 *
 * <p>Reads share rounds. A read that arrives during a round waits for the next one, because its
 * round must begin after it. With several concurrent readers, the next round waits a moment for
 * those that were just served. They are about to read again, and a round costs several reads.
 *
 * <p>JRaft returns {@code EAGAIN} during an election, and until a new leader has committed an entry
 * of its term. A read is retried until its deadline. It changes nothing, so every failure is
 * definite.
 */
final class ReadIndex {
  private static final long FIRST_PAUSE_MILLIS = 2;
  private static final long MAX_PAUSE_MILLIS = 50;

  /** With at least this many concurrent readers, the next round waits for them. */
  private static final int MIN_BATCH = 4;

  private static final long MAX_WAIT_NANOS = 10_000_000;

  /** The wait lasts at most as long as this many rounds, so it is short on a fast machine. */
  private static final int WAIT_ROUNDS = 6;

  /** JRaft's own timeout would start a timer that wakes up each millisecond, for ever. */
  private static final long NO_TIMEOUT = -1;

  private final Consumer<ReadIndexClosure> node;
  private final ClusterClock clock;
  private final Supplier<ReadProgress> progress;
  private final ScheduledExecutorService timer;
  private final Executor executor;
  private final long timeoutNanos;
  private final LongFunction<Reading> read;

  private final List<Waiter> waiting = new ArrayList<>(); // guarded by this
  private @Nullable Round current; // guarded by this

  /** The number of reads that the next round waits for. Guarded by this. */
  private int expected;

  /** Ends the wait for the expected reads. Guarded by this. */
  private @Nullable Future<?> gathering;

  private record Waiter(CompletableFuture<Reading> reading, long deadlineNanos) {}

  /**
   * @param node requests a read index; throws IllegalStateException if the node is stopping
   * @param executor completes the futures; their callbacks must not block
   * @param timeoutMillis how long a read is retried
   * @param read returns a state that includes the given index
   */
  ReadIndex(
      ClusterClock clock,
      Consumer<ReadIndexClosure> node,
      Supplier<ReadProgress> progress,
      ScheduledExecutorService timer,
      Executor executor,
      long timeoutMillis,
      LongFunction<Reading> read) {
    this.clock = clock;
    this.node = node;
    this.progress = progress;
    this.timer = timer;
    this.executor = executor;
    this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    this.read = read;
  }

  CompletableFuture<Reading> begin() {
    Waiter waiter = new Waiter(new CompletableFuture<>(), clock.nanos() + timeoutNanos);
    Round next;
    synchronized (this) {
      waiting.add(waiter);
      next = current == null && waiting.size() >= expected ? nextRound() : null;
    }
    if (next != null) {
      next.start();
    }
    return waiter.reading();
  }

  /** To be called under the lock. */
  private @Nullable Round nextRound() {
    expected = 0;
    if (gathering != null) {
      gathering.cancel(false);
      gathering = null;
    }
    current = waiting.isEmpty() ? null : new Round(new ArrayList<>(waiting));
    waiting.clear();
    return current;
  }

  /** Starts a round for the waiting reads, even if there are fewer than expected. */
  private void flush() {
    Round next;
    synchronized (this) {
      next = current == null ? nextRound() : null;
    }
    if (next != null) {
      next.start();
    }
  }

  /** One ReadIndex request, with its retries. */
  private final class Round {
    private final List<Waiter> waiters;
    private volatile long pauseMillis = FIRST_PAUSE_MILLIS;
    private volatile long startedNanos;
    private volatile @Nullable Future<?> timeout;

    Round(List<Waiter> waiters) {
      this.waiters = waiters;
    }

    void start() {
      startedNanos = clock.nanos();
      expireAt(waiters.get(0).deadlineNanos());
      run();
    }

    /** The timer runs on real time, so it is early if the cluster's clock has lost time. */
    private void expireAt(long dueNanos) {
      Runnable check =
          () -> {
            if (clock.nanos() >= dueNanos) {
              expire();
            } else if (isCurrent()) {
              expireAt(dueNanos);
            }
          };
      timeout = timer.schedule(check, clock.realWaitNanos(dueNanos), TimeUnit.NANOSECONDS);
    }

    private boolean isCurrent() {
      synchronized (ReadIndex.this) {
        return current == this;
      }
    }

    private void run() {
      try {
        node.accept(
            new ReadIndexClosure(NO_TIMEOUT) {
              @Override
              public void run(Status status, long index, byte[] context) {
                answered(status, index);
              }
            });
      } catch (IllegalStateException e) {
        fail(Failure.Code.NO_LEADER, "this node is stopping");
      }
    }

    private void answered(Status status, long index) {
      if (status.isOk()) {
        if (end(List.of(), waiters.size())) {
          executor.execute(() -> {
            Reading reading = read.apply(index);
            waiters.forEach(w -> w.reading().complete(reading));
          });
        }
        return;
      }
      if (status.getRaftError() != RaftError.EAGAIN && progress.get().leader() == null) {
        fail(Failure.Code.NO_LEADER, "this node knows of no leader");
        return;
      }
      var unused =
          clock.schedule(() -> timer.execute(this::retry), pauseMillis, TimeUnit.MILLISECONDS);
      pauseMillis = Math.min(2 * pauseMillis, MAX_PAUSE_MILLIS);
    }

    /** The retry also serves the reads that have arrived since the last attempt. */
    private void retry() {
      synchronized (ReadIndex.this) {
        if (current != this) {
          return;
        }
        waiters.addAll(waiting);
        waiting.clear();
      }
      run();
    }

    /** Fails the reads that are past their deadline. The others move to the next round. */
    private void expire() {
      long now = clock.nanos();
      List<Waiter> remaining = new ArrayList<>();
      List<Waiter> expired = new ArrayList<>();
      synchronized (ReadIndex.this) {
        if (current != this) {
          return;
        }
        waiters.forEach(w -> (w.deadlineNanos() - now > 0 ? remaining : expired).add(w));
      }
      if (end(remaining, 0)) {
        fail(expired, Failure.Code.TIMEOUT, progress.get().obstacle());
      }
    }

    private void fail(Failure.Code code, String message) {
      if (end(List.of(), 0)) {
        fail(waiters, code, message);
      }
    }

    private void fail(List<Waiter> failed, Failure.Code code, String message) {
      Consumer<Waiter> fail =
          w -> w.reading().completeExceptionally(new DefiniteFailure(code, message));
      executor.execute(() -> failed.forEach(fail));
    }

    /** Ends this round, and starts or schedules the next. False if it has already ended. */
    @RealTime("batching must continue during a stop")
    private boolean end(List<Waiter> notServed, int served) {
      Round next;
      synchronized (ReadIndex.this) {
        if (current != this) {
          return false;
        }
        waiting.addAll(0, notServed);
        int readers = served + waiting.size();
        if (served > 0 && readers >= MIN_BATCH) {
          current = null;
          expected = readers;
          next = null;
          long delay = Math.min(MAX_WAIT_NANOS, WAIT_ROUNDS * (clock.nanos() - startedNanos));
          gathering = timer.schedule(ReadIndex.this::flush, delay, TimeUnit.NANOSECONDS);
        } else {
          next = nextRound();
        }
      }
      Future<?> expired = timeout;
      if (expired != null) {
        expired.cancel(false);
      }
      if (next != null) {
        next.start();
      }
      return true;
    }
  }
}
