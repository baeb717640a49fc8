package sandstore.wire;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import sandstore.wire.transport.Headers;
import sandstore.wire.transport.HeldTime;

/**
 * Runs the timeout of a call whose reply may be held. The timeout stops when the server reports
 * that it holds the reply. It restarts when the reply is delivered or dropped.
 *
 * <p>gRPC buffers the headers of a unary reply until the reply itself is sent. So before a call
 * times out, an empty call flushes the connection.
 */
final class HeldReplyListener<B> extends SimpleForwardingClientCallListener<B> {
  private final CallOptions options;
  private final long limitNanos;
  private final LinkGate gate;
  private final Consumer<Runnable> flush;
  private final Runnable cancel;
  private @Nullable Future<?> timer;
  private boolean held;

  /** The header that reports a hold can arrive late, so the hold counts from the request on. */
  private final long heldSinceNanos;

  private boolean expired;

  /**
   * @param options the time for which the reply is held is added to their {@link HeldTime}
   * @param flush makes the server send its buffered headers, then runs the callback
   * @param cancel cancels the call
   */
  HeldReplyListener(
      ClientCall.Listener<B> listener,
      CallOptions options,
      long limitNanos,
      LinkGate gate,
      Consumer<Runnable> flush,
      Runnable cancel) {
    super(listener);
    this.options = options;
    this.limitNanos = limitNanos;
    this.gate = gate;
    this.heldSinceNanos = gate.clock().nanos();
    this.flush = flush;
    this.cancel = cancel;
  }

  synchronized void startTimer() {
    timer = gate.schedule(limitNanos, () -> flush.accept(this::expire));
  }

  private synchronized void stopTimer() {
    if (timer != null) {
      timer.cancel(false);
      timer = null;
    }
  }

  private void expire() {
    synchronized (this) {
      if (timer == null) {
        return;
      }
      expired = true;
    }
    cancel.run();
  }

  @Override
  public void onHeaders(Metadata headers) {
    if (headers.containsKey(Headers.HELD)) {
      stopTimer();
      held = true;
    }
    super.onHeaders(headers);
  }

  @Override
  public void onMessage(B message) {
    if (endHold()) {
      startTimer();
    }
    super.onMessage(message);
  }

  @Override
  public void onClose(Status status, Metadata trailers) {
    stopTimer();
    endHold();
    boolean inTime;
    synchronized (this) {
      inTime = !expired;
    }
    if (trailers.containsKey(Headers.DROPPED)) {
      var unused = gate.schedule(limitNanos, () -> timeOut(trailers));
    } else if (inTime) {
      super.onClose(status, trailers);
    } else {
      timeOut(trailers);
    }
  }

  /** Returns false if the reply was not held. */
  private boolean endHold() {
    if (!held) {
      return false;
    }
    held = false;
    HeldTime.add(options, gate.clock().nanos() - heldSinceNanos);
    return true;
  }

  private void timeOut(Metadata trailers) {
    delegate().onClose(Status.DEADLINE_EXCEEDED, trailers);
  }
}
