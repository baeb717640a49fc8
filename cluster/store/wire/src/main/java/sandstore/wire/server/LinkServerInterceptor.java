package sandstore.wire.server;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import sandstore.wire.Link;
import sandstore.wire.LinkGate;
import sandstore.wire.LinkRules;
import sandstore.wire.NodeId;
import sandstore.wire.RpcTap;
import sandstore.wire.transport.CallDeadline;
import sandstore.wire.transport.Headers;

/**
 * Applies the link rules to replies, reports calls to the tap, and sets the {@link CallerId}.
 *
 * @param ungated full names of the services that no rule affects
 */
record LinkServerInterceptor(NodeId self, LinkGate gate, RpcTap tap, Set<String> ungated)
    implements ServerInterceptor {
  @Override
  public <A, B> ServerCall.Listener<A> interceptCall(
      ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
    String from = headers.get(Headers.FROM);
    NodeId caller = from == null ? CallerId.UNKNOWN : new NodeId(from);
    long id = id(headers);
    Context context =
        CallDeadline.addTo(Context.current(), headers, gate.clock())
            .withValues(CallerId.KEY, caller, CallerId.RPC_ID, id);
    if (from == null || ungated.contains(call.getMethodDescriptor().getServiceName())) {
      return Contexts.interceptCall(context, call, headers, next);
    }
    GatedReply<A, B> reply = new GatedReply<>(call, caller, id);
    return new SimpleForwardingServerCallListener<A>(
        Contexts.interceptCall(context, reply, headers, next)) {
      @Override
      public void onMessage(A message) {
        reply.received(message);
        super.onMessage(message);
      }
    };
  }

  static long id(Metadata headers) {
    String id = headers.get(Headers.RPC_ID);
    try {
      return id == null ? 0 : Long.parseLong(id);
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  private final class GatedReply<A, B> extends SimpleForwardingServerCall<A, B> {
    private final Link link;
    private final long id;
    private final LinkGate.DelayQueue queue;
    private volatile RpcTap.@Nullable Rpc rpc;
    private volatile boolean dropped;

    GatedReply(ServerCall<A, B> call, NodeId caller, long id) {
      super(call);
      this.link = new Link(self, caller);
      this.id = id;
      this.queue = gate.new DelayQueue(link);
    }

    void received(A message) {
      if (rpc == null) {
        String method = getMethodDescriptor().getBareMethodName();
        RpcTap.Rpc known = new RpcTap.Rpc(id, link.to(), self, tap.kind(method, message));
        rpc = known;
        queue.describe(known.kind());
        tap.received(known);
      }
    }

    /** After the link has dropped one message, it drops the rest of the call too. */
    private void send(LinkRules.Decision decision, Runnable send) {
      if (dropped) {
        return;
      }
      if (decision.dropped()) {
        dropped = true;
        RpcTap.Rpc known = rpc;
        if (known != null) {
          tap.dropped(known, true, decision.rule());
        }
      } else {
        queue.send(decision.delayMillis(), send);
      }
    }

    @Override
    public void sendMessage(B message) {
      send(gate.decide(link), () -> super.sendMessage(message));
    }

    @Override
    public void close(Status status, Metadata trailers) {
      // A status without a message before it (an error) is itself a message on the link.
      LinkRules.Decision decision = status.isOk() ? LinkRules.Decision.PASSES : gate.decide(link);
      send(decision, () -> super.close(status, trailers));
    }

    @Override
    public boolean isReady() {
      return super.isReady() && !queue.isFull();
    }
  }
}
