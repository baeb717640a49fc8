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
import org.jspecify.annotations.Nullable;
import sandstore.proto.RpcDetail;
import sandstore.wire.Link;
import sandstore.wire.MessageHolds;
import sandstore.wire.NodeId;
import sandstore.wire.RpcTap;
import sandstore.wire.transport.Headers;

/**
 * Holds replies. It sends a header at once, so that the caller can pause its timeout.
 *
 * @param ungated full names of the services whose replies are never held
 */
record HoldServerInterceptor(NodeId self, MessageHolds holds, RpcTap tap, Set<String> ungated)
    implements ServerInterceptor {
  private static final RpcDetail NO_DETAIL = RpcDetail.getDefaultInstance();

  @Override
  public <A, B> ServerCall.Listener<A> interceptCall(
      ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
    String from = headers.get(Headers.FROM);
    String service = call.getMethodDescriptor().getServiceName();
    // If a call starts while there are no rules, a later rule does not affect it.
    if (from == null || holds.rules().isEmpty() || ungated.contains(service)) {
      return next.startCall(call, headers);
    }
    HoldableReply<A, B> reply = new HoldableReply<>(call, new NodeId(from), headers);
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

  private final class HoldableReply<A, B> extends SimpleForwardingServerCall<A, B>
      implements MessageHolds.Message {
    private final NodeId caller;
    private final long id;
    private final boolean callerPausesTimeout;
    private final List<B> messages = new ArrayList<>();
    private String kind = "";
    private @Nullable Metadata headers;
    private @Nullable Status end;
    private Metadata trailers = new Metadata();
    private boolean decided;
    private boolean held;
    private boolean dropped;
    private long number;

    HoldableReply(ServerCall<A, B> call, NodeId caller, Metadata requestHeaders) {
      super(call);
      this.caller = caller;
      this.id = LinkServerInterceptor.id(requestHeaders);
      this.callerPausesTimeout = requestHeaders.containsKey(Headers.PAUSES_TIMEOUT);
    }

    synchronized void received(A message) {
      if (kind.isEmpty()) {
        kind = tap.kind(String.valueOf(getMethodDescriptor().getBareMethodName()), message);
      }
    }

    void cancel() {
      boolean waiting;
      synchronized (this) {
        waiting = held;
        dropped = true;
      }
      if (waiting) {
        holds.cancel(number, "its caller gave up");
      }
    }

    /** Defers the headers until it is known whether the reply is held. */
    @Override
    public synchronized void sendHeaders(Metadata newHeaders) {
      if (decided) {
        super.sendHeaders(newHeaders);
      } else {
        headers = newHeaders;
      }
    }

    @Override
    public synchronized void sendMessage(B message) {
      RpcDetail detail = decided || holds.rules().isEmpty() ? NO_DETAIL : tap.detail(message);
      if (decideToHold(detail)) {
        messages.add(message);
        hold(detail);
      } else if (held) {
        messages.add(message);
      } else if (!dropped) {
        super.sendMessage(message);
      }
    }

    @Override
    public synchronized void close(Status status, Metadata newTrailers) {
      boolean first = decideToHold(NO_DETAIL);
      if (first || held) {
        end = status;
        trailers = newTrailers;
        if (first) {
          hold(NO_DETAIL);
        }
      } else if (!dropped) {
        super.close(status, newTrailers);
      }
    }

    /** Decides once, at the first message or status. Sends the headers in either case. */
    private boolean decideToHold(RpcDetail detail) {
      if (decided) {
        return false;
      }
      decided = true;
      Metadata first = headers;
      boolean hold =
          !kind.isEmpty() && holds.shouldHold(new Link(self, caller), kind, true, detail);
      if (hold) {
        Metadata marked = first == null ? new Metadata() : first;
        marked.put(Headers.HELD, "1");
        super.sendHeaders(marked);
      } else if (first != null) {
        super.sendHeaders(first);
      }
      return hold;
    }

    private void hold(RpcDetail detail) {
      held = true;
      number = holds.hold(new RpcTap.Rpc(id, caller, self, kind), true, detail, this, tap);
    }

    @Override
    public synchronized boolean isReady() {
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
        super.close(end, trailers);
      }
    }

    @Override
    public synchronized void drop() {
      held = false;
      dropped = true;
      messages.clear();
      if (callerPausesTimeout) {
        Metadata last = new Metadata();
        last.put(Headers.DROPPED, "1");
        super.close(Status.DEADLINE_EXCEEDED, last);
      } // Otherwise send nothing: the caller's own deadline ends the call.
    }
  }
}
