// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.chunk;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import sandstore.proto.ChunkServiceGrpc;
import sandstore.proto.Failure;
import sandstore.proto.WriteFrame;
import sandstore.proto.WriteResult;
import sandstore.wire.HoldableCall;
import sandstore.wire.StoreException;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.clock.ClockRegistration;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.clock.NamedTimer;
import sandstore.wire.error.Failures;
import sandstore.wire.multiplex.MultiplexedChannel;
import sandstore.wire.transport.CallDeadline;

/**
 * The gRPC call of a {@link ChunkSender}: its messages, its flow control and its result. Only one
 * thread at a time may use it.
 */
final class WriteCall {
  /** The most bytes that gRPC buffers before the call is no longer ready. */
  static final int WINDOW_BYTES = 1 << 20;

  /** A delay queue gives no signal when it drains, so the caller also polls. */
  private static final long POLL_NANOS = 10_000_000;

  private final Channel channel;
  private final ClusterClock clock;
  private final BooleanSupplier heldFurtherOn;
  private final long dueNanos;
  private final CallOptions options;
  private final Object monitor = new Object();
  private volatile @Nullable ClientCall<WriteFrame, WriteResult> call;
  private @Nullable WriteResult result;
  private @Nullable StoreException failure;
  private boolean closed;
  private long closedNanos;
  private boolean halfClosed;
  private volatile ClockRegistration listed = () -> {};

  /** When the current wait for the receiver ends. */
  private volatile long stallNanos = Long.MAX_VALUE;

  /**
   * @param limit the timeout of the whole call, from now
   * @param heldFurtherOn whether the lab may hold the chunk at a later node of its chain
   */
  WriteCall(Channel channel, ClusterClock clock, Duration limit, BooleanSupplier heldFurtherOn) {
    this.clock = clock;
    this.heldFurtherOn = heldFurtherOn;
    this.channel = channel;
    this.options =
        CallOptions.DEFAULT
            .withDeadline(CallDeadline.after(clock, limit.toNanos()))
            .withOnReadyThreshold(WINDOW_BYTES);
    this.dueNanos = clock.after(limit.toNanos()) + CallDeadline.PRECISION_NANOS;
  }

  /**
   * @param atOnce all messages and {@link #halfClose} follow before the caller waits for the node
   * @throws StoreException if the node has no address. The call has ended then
   */
  void start(boolean atOnce) {
    try {
      var started =
          channel.newCall(
              ChunkServiceGrpc.getWriteMethod(),
              options.withOption(MultiplexedChannel.AT_ONCE, atOnce));
      listed = clock.addTimers(this::timers);
      started.start(new ResultListener(), new Metadata());
      started.request(2); // as in gRPC's stubs, to detect a second result as an error
      call = started;
    } catch (RuntimeException e) {
      StoreException refused = Failures.fromStatus(e, false);
      end(refused);
      throw refused;
    }
  }

  private List<NamedTimer> timers() {
    long due = dueNanos > clock.nanos() ? Math.min(dueNanos, stallNanos) : stallNanos;
    return isPaused() || due == Long.MAX_VALUE
        ? List.of()
        : List.of(
            new NamedTimer(
                NamedTimer.Kind.REQUEST_TIMEOUT, channel.authority(), "WriteChunk", due));
  }

  private final class ResultListener extends ClientCall.Listener<WriteResult> {
    @Override
    public void onMessage(WriteResult message) {
      synchronized (monitor) {
        result = message;
      }
    }

    @Override
    public void onReady() {
      synchronized (monitor) {
        monitor.notifyAll();
      }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      end(status.isOk() ? null : Failures.fromStatus(status.asRuntimeException(trailers), true));
    }
  }

  private void end(@Nullable StoreException problem) {
    listed.close();
    synchronized (monitor) {
      failure = problem;
      closed = true;
      closedNanos = clock.nanos();
      monitor.notifyAll();
    }
  }

  /** Whether the call has neither started nor ended. */
  boolean isNew() {
    return call == null && !isOver();
  }

  /** Whether the call has ended, with a result or a failure. */
  boolean isOver() {
    synchronized (monitor) {
      return closed;
    }
  }

  /** While the lab holds the chunk, here or further on, the timeouts are paused. */
  boolean isPaused() {
    return isHeld() || heldFurtherOn.getAsBoolean();
  }

  /** Whether the lab holds this request. */
  boolean isHeld() {
    return call instanceof HoldableCall<?, ?> holdable && holdable.isHeld();
  }

  /** Does nothing after the call has ended. */
  void send(WriteFrame frame) {
    if (call != null && !isOver()) {
      call.sendMessage(frame);
    }
  }

  /** Signals that no message follows. */
  void halfClose() {
    if (call != null && !halfClosed && !isOver()) {
      halfClosed = true;
      call.halfClose();
    }
  }

  void cancel(String why) {
    if (call != null && !isOver()) {
      call.cancel(why, null);
    }
  }

  /**
   * Waits until a message may be sent.
   *
   * @return false if the call has ended
   * @throws StoreException if the receiver accepts nothing within the timeout
   */
  boolean awaitReady(Duration timeout) throws InterruptedException {
    if (!await(() -> call == null || closed || halfClosed || call.isReady(), timeout, true)) {
      throw stalled(timeout);
    }
    return !isOver();
  }

  /** Returns false if the call has not ended after this time, in which it was not held. */
  boolean awaitEnd(Duration timeout) throws InterruptedException {
    return await(() -> closed, timeout, false);
  }

  private boolean await(BooleanSupplier condition, Duration timeout, boolean poll)
      throws InterruptedException {
    stallNanos = clock.after(timeout.toNanos());
    try {
      synchronized (monitor) {
        while (!condition.getAsBoolean()) {
          long wait = clock.realWaitNanos(stallNanos);
          if (isPaused()) {
            stallNanos = clock.after(timeout.toNanos());
            wait = POLL_NANOS;
          } else if (wait <= 0) {
            return false;
          }
          TimeUnit.NANOSECONDS.timedWait(monitor, poll ? Math.min(wait, POLL_NANOS) : wait);
        }
        return true;
      }
    } finally {
      stallNanos = Long.MAX_VALUE;
    }
  }

  /**
   * @throws StoreException if the call fails, or does not end within the timeout
   */
  WriteResult result(Duration timeout) throws InterruptedException {
    if (!awaitEnd(timeout)) {
      throw stalled(timeout);
    }
    synchronized (monitor) {
      if (failure != null) {
        throw failure;
      }
      if (result == null) {
        throw new UnknownOutcome(Failure.Code.INTERNAL, "the call ended without a result");
      }
      return result;
    }
  }

  /**
   * Returns the time from this moment to the reply, minus the node's own wait for later nodes; 0 if
   * there is no reply.
   */
  long waitedMicros(long sinceNanos) {
    synchronized (monitor) {
      if (result == null || result.getReplicasCount() == 0) {
        return 0;
      }
      long micros = TimeUnit.NANOSECONDS.toMicros(closedNanos - sinceNanos);
      return Math.max(1, micros - result.getReplicas(0).getRestMicros());
    }
  }

  static UnknownOutcome stalled(Duration timeout) {
    return new UnknownOutcome(
        Failure.Code.TIMEOUT, "no progress for " + timeout.toMillis() + " ms");
  }
}
