package sandstore.wire.server;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import sandstore.proto.RpcDetail;
import sandstore.wire.ClockWait;
import sandstore.wire.Link;
import sandstore.wire.LinkGate;
import sandstore.wire.MessageHolds;
import sandstore.wire.NodeId;
import sandstore.wire.RoutineTraffic;
import sandstore.wire.RpcTap;
import sandstore.wire.StoreException;
import sandstore.wire.error.Failures;
import sandstore.wire.transport.Headers;

/**
 * Holds replies. If a rule holds one, it sends a header at once, so that the caller can pause its
 * timeout. The clock holds the replies of older calls too, and the rest of a stream that has begun.
 * A call becomes at most one held message.
 *
 * @param ungated full names of the services whose replies are never held
 */
record HoldServerInterceptor(NodeId self, LinkGate gate, RpcTap tap, Set<String> ungated)
    implements ServerInterceptor {
  private static final RpcDetail NO_DETAIL = RpcDetail.getDefaultInstance();

  @Override
  public <A, B> ServerCall.Listener<A> interceptCall(
      ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
    String from = headers.get(Headers.FROM);
    String service = call.getMethodDescriptor().getServiceName();
    // If a call starts while there are no rules, a later rule does not affect it.
    boolean hasRules = !gate.holds().rules().isEmpty();
    if (from == null || !(hasRules || gate.clock().isControllable()) || ungated.contains(service)) {
      return next.startCall(call, headers);
    }
    HoldableReply<A, B> reply = new HoldableReply<>(call, new NodeId(from), headers, hasRules);
    return new SimpleForwardingServerCallListener<A>(next.startCall(reply, headers)) {
      @Override
      public void onMessage(A message) {
        reply.received(message);
        super.onMessage(message);
      }

      @Override
      public void onCancel() {
        reply.cancel();
        super.onCancel();
      }
    };
  }

  /** Describes a reply that has no message. */
  private static RpcDetail describe(Status status, Metadata trailers) {
    if (status.isOk()) {
      return NO_DETAIL;
    }
    StoreException refusal = Failures.fromStatus(status.asRuntimeException(trailers), true);
    return RpcDetail.newBuilder().setFailure(refusal.failure().getMessage()).build();
  }

  private final class HoldableReply<A, B> extends SimpleForwardingServerCall<A, B>
      implements MessageHolds.Message {
    private final MessageHolds holds = gate.holds();
    private final NodeId caller;
    private final Metadata requestHeaders;
    private final boolean hasRules;
    private final List<B> messages = new ArrayList<>();
    private @Nullable Metadata headers;
    private @Nullable Runnable end;
    private boolean begun;

    // Used without the lock, because their reader may hold a lock that the sender needs.
    private volatile @Nullable A request;
    private volatile boolean held;
    private volatile boolean dropped;
    private volatile boolean cancelled;
    private volatile long number;

    HoldableReply(ServerCall<A, B> call, NodeId caller, Metadata requestHeaders, boolean hasRules) {
      super(call);
      this.caller = caller;
      this.requestHeaders = requestHeaders;
      this.hasRules = hasRules;
    }

    void received(A message) {
      if (request == null) {
        request = message;
      }
    }

    void cancel() {
      dropped = true;
      cancelled = true;
      withdrawIfCancelled();
    }

    private void withdrawIfCancelled() {
      if (cancelled && number != 0) {
        holds.cancel(number, "its caller gave up");
      }
    }

    /** Defers the headers until it is known whether a rule holds the reply. */
    @Override
    public synchronized void sendHeaders(Metadata newHeaders) {
      if (hasRules && !begun) {
        headers = newHeaders;
      } else {
        super.sendHeaders(newHeaders);
      }
    }

    @Override
    public synchronized void sendMessage(B message) {
      holdIfNeeded(() -> tap.detail(message));
      if (held) {
        messages.add(message);
      } else if (!dropped) {
        super.sendMessage(message);
      }
    }

    @Override
    public synchronized void close(Status status, Metadata trailers) {
      if (!begun) {
        holdIfNeeded(() -> describe(status, trailers));
      }
      if (held) {
        end = () -> super.close(status, trailers);
      } else if (!dropped) {
        super.close(status, trailers);
      }
    }

    private void holdIfNeeded(Supplier<RpcDetail> describer) {
      boolean mayMatchRule = hasRules && !begun;
      boolean mayWait = begun ? gate.clock().state().messagesWait() : holds.waitsForClock();
      begun = true;
      A asked = request;
      if (!(mayMatchRule || mayWait) || asked == null || number != 0 || dropped) {
        sendDeferredHeaders();
        return;
      }
      String kind = tap.kind(String.valueOf(getMethodDescriptor().getBareMethodName()), asked);
      var rpc = new RpcTap.Rpc(LinkServerInterceptor.id(requestHeaders), caller, self, kind);
      RpcDetail detail = describer.get();
      boolean byRule = mayMatchRule && holds.shouldHold(new Link(self, caller), kind, true, detail);
      ClockWait wait =
          mayWait && !RoutineTraffic.alwaysPasses(rpc, asked)
              ? RoutineTraffic.ofReply(kind, detail, gate.clock().state())
              : ClockWait.NONE;
      if (byRule) {
        headers = headers == null ? new Metadata() : headers;
        headers.put(Headers.HELD, "1");
      }
      sendDeferredHeaders();
      if (byRule || wait != ClockWait.NONE) {
        held = true;
        number =
            byRule
                ? holds.hold(rpc, true, detail, this, tap)
                : holds.holdForClock(rpc, true, detail, wait, this, tap);
        withdrawIfCancelled();
      }
    }

    private void sendDeferredHeaders() {
      if (headers != null) {
        super.sendHeaders(headers);
        headers = null;
      }
    }

    @Override
    public boolean isReady() {
      return !held && super.isReady();
    }

    @Override
    public synchronized void deliver() {
      held = false;
      if (dropped) {
        return;
      }
      messages.forEach(super::sendMessage);
      messages.clear();
      if (end != null) {
        end.run();
      }
    }

    @Override
    public synchronized void drop() {
      held = false;
      dropped = true;
      messages.clear();
      if (requestHeaders.containsKey(Headers.PAUSES_TIMEOUT)) {
        Metadata last = new Metadata();
        last.put(Headers.DROPPED, "1");
        super.close(Status.DEADLINE_EXCEEDED, last);
      } // Otherwise send nothing: the caller's own deadline ends the call.
    }
  }
}
