package sandstore.node.service;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.clock.RealTime;
import sandstore.wire.data.DataConnection;
import sandstore.wire.error.Failures;

/**
 * Sends a stream of replies as fast as the caller accepts them. Create it in the gRPC handler, and
 * call {@link #run} on another thread: gRPC delivers the call's callbacks after the handler has
 * returned.
 */
final class FlowControlledReply<T> implements DataConnection.StallPolicy {
  /** The most bytes that wait in this process for one caller. */
  private static final int WINDOW_BYTES = 1 << 20;

  /** A delayed link gives no signal when it is ready again, so check this often. */
  private static final long POLL_MILLIS = 10;

  /** A caller that accepts nothing for this time is considered gone. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final ServerCallStreamObserver<T> caller;
  private final ClusterClock clock;
  private final Object monitor = new Object();
  private boolean cancelled;

  FlowControlledReply(StreamObserver<T> caller, ClusterClock clock) {
    this.clock = clock;
    this.caller = (ServerCallStreamObserver<T>) caller;
    this.caller.setOnReadyThreshold(WINDOW_BYTES);
    this.caller.setOnReadyHandler(() -> wake(false));
    this.caller.setOnCancelHandler(() -> wake(true));
  }

  interface Body {
    void run() throws InterruptedException;
  }

  /** Runs the body, and ends the call with its result. */
  void run(Body body) {
    try {
      body.run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      caller.onError(
          Failures.toStatus(
              new DefiniteFailure(Failure.Code.CANCELLED, "this node is shutting down", e)));
      return;
    } catch (RuntimeException e) {
      caller.onError(Failures.toStatus(e));
      return;
    }
    if (!isCancelled()) {
      caller.onCompleted();
    }
  }

  /**
   * Waits until the caller accepts the next reply.
   *
   * @return false if the call was cancelled
   */
  @RealTime("only the interval of the poll")
  boolean awaitReady() throws InterruptedException {
    long began = clock.nanos();
    synchronized (monitor) {
      while (!cancelled && !caller.isReady()) {
        checkTimeout(clock.nanos() - began);
        monitor.wait(POLL_MILLIS);
      }
      return !cancelled;
    }
  }

  /**
   * Whether to continue sending on a data connection.
   *
   * @param idleNanos since the caller last accepted a byte
   * @throws DefiniteFailure if the caller is considered gone
   */
  @Override
  public boolean keepWaiting(long idleNanos) {
    checkTimeout(idleNanos);
    return !isCancelled();
  }

  @Override
  public ClusterClock clock() {
    return clock;
  }

  private static void checkTimeout(long idleNanos) {
    if (idleNanos > TIMEOUT.toNanos()) {
      throw new DefiniteFailure(Failure.Code.TIMEOUT, "the caller takes nothing");
    }
  }

  void send(T reply) {
    caller.onNext(reply);
  }

  private void wake(boolean nowCancelled) {
    synchronized (monitor) {
      cancelled |= nowCancelled;
      monitor.notifyAll();
    }
  }

  private boolean isCancelled() {
    synchronized (monitor) {
      return cancelled;
    }
  }
}
