// SPDX-License-Identifier: Apache-2.0
package sandstore.wire;

import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A stream of requests that began while the clock ran. If the clock stops, the rest of the stream
 * becomes one held message. The call is not ready meanwhile, so its sender pauses.
 */
final class PausableStream<A, B> extends SimpleForwardingClientCall<A, B>
    implements MessageHolds.Message {
  private final LinkGate gate;
  private final RpcTap tap;
  private final Function<A, RpcTap.Rpc> describer;
  private final List<A> rest = new ArrayList<>();
  private RpcTap.@Nullable Rpc rpc;
  private boolean mayPause;
  private boolean halfClosed;

  // The listener uses these without the lock, because it runs on a network thread.
  private volatile boolean paused;
  private volatile boolean ended;
  private volatile long number;

  /**
   * @param describer names the call by its first request
   */
  PausableStream(
      ClientCall<A, B> call, LinkGate gate, RpcTap tap, Function<A, RpcTap.Rpc> describer) {
    super(call);
    this.gate = gate;
    this.tap = tap;
    this.describer = describer;
  }

  @Override
  public void start(Listener<B> listener, Metadata headers) {
    super.start(
        new SimpleForwardingClientCallListener<B>(listener) {
          @Override
          public void onClose(Status status, Metadata trailers) {
            ended = true;
            withdrawIfEnded();
            super.onClose(status, trailers);
          }
        },
        headers);
  }

  private void withdrawIfEnded() {
    if (ended && number != 0) {
      gate.holds().cancel(number, "its sender gave up");
    }
  }

  @Override
  public synchronized void sendMessage(A message) {
    if (ended) {
      return;
    }
    if (rpc == null) {
      rpc = describer.apply(message);
      mayPause = !RoutineTraffic.alwaysPasses(rpc, message);
    }
    if (paused) {
      rest.add(message);
    } else if (mayPause && gate.clock().state().messagesWait()) {
      mayPause = false;
      paused = true;
      rest.add(message);
      number =
          gate.holds().holdForClock(rpc, false, tap.detail(message), ClockWait.FULL, this, tap);
      withdrawIfEnded();
    } else {
      super.sendMessage(message);
    }
  }

  @Override
  public synchronized void halfClose() {
    halfClosed = true;
    if (!paused && !ended) {
      super.halfClose();
    }
  }

  @Override
  public synchronized void cancel(@Nullable String why, @Nullable Throwable cause) {
    ended = true;
    super.cancel(why, cause);
  }

  @Override
  public boolean isReady() {
    return !paused && super.isReady();
  }

  @Override
  public synchronized void deliver() {
    if (!ended) {
      rest.forEach(super::sendMessage);
      if (halfClosed) {
        super.halfClose();
      }
    }
    rest.clear();
    paused = false;
  }

  /** Sends nothing more. A cancel or the deadline ends the call. */
  @Override
  public synchronized void drop() {
    ended = true;
    rest.clear();
  }

  @Override
  public String toString() {
    return "PausableStream[" + delegate() + "]";
  }
}
