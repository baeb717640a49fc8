package sandstore.wire;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Deadline;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import sandstore.wire.clock.NamedTimer;
import sandstore.wire.multiplex.MultiplexedChannel;
import sandstore.wire.transport.CallDeadline;
import sandstore.wire.transport.Headers;

/**
 * Applies the link rules to the requests to one peer, and reports them to the tap.
 *
 * @param timeouts gets the timeout of each running call that is worth listing, by the call's id
 */
record LinkClientInterceptor(
    NodeId self,
    NodeId peer,
    LinkGate gate,
    RpcTap tap,
    RoutineTraffic routine,
    Map<Long, NamedTimer> timeouts)
    implements ClientInterceptor {
  /** Sets the id of a call. Without this option the call gets a new id. */
  static final CallOptions.Key<Long> ID = CallOptions.Key.create("sandstore-rpc");

  /** The kind of a call whose request the user has dropped, and which therefore sends nothing. */
  static final CallOptions.Key<String> DROPPED_KIND = CallOptions.Key.create("sandstore-dropped");

  private static final AtomicLong IDS = new AtomicLong();

  /** An id that no other call of this process has. */
  static long nextId() {
    return IDS.incrementAndGet();
  }

  @Override
  public <A, B> ClientCall<A, B> interceptCall(
      MethodDescriptor<A, B> method, CallOptions options, Channel next) {
    var call = new GatedCall<>(method, options, next);
    boolean streams =
        !method.getType().clientSendsOneMessage() && !options.getOption(MultiplexedChannel.AT_ONCE);
    // At any other speed, the stream has already waited as a whole.
    return streams && gate.clock().isControllable() && gate.clock().state().isNormal()
        ? new PausableStream<>(call, gate, tap, call::describe)
        : call;
  }

  private final class GatedCall<A, B> extends SimpleForwardingClientCall<A, B> {
    private final long id;
    private final long started = gate.clock().nanos();
    private final MethodDescriptor<A, B> method;
    private final CallOptions options;
    private final Channel next;
    private final LinkGate.DelayQueue queue = gate.new DelayQueue(new Link(self, peer));
    private volatile RpcTap.@Nullable Rpc rpc;
    private volatile @Nullable A request;
    private volatile boolean dropped;
    private volatile boolean closed;

    GatedCall(MethodDescriptor<A, B> method, CallOptions options, Channel next) {
      super(next.newCall(method, options));
      Long given = options.getOption(ID);
      this.id = given == null ? nextId() : given;
      this.method = method;
      this.options = options;
      this.next = next;
    }

    @Override
    public void start(Listener<B> listener, Metadata headers) {
      identify(headers);
      super.start(
          new SimpleForwardingClientCallListener<B>(listener) {
            @Override
            public void onMessage(B message) {
              RpcTap.Rpc known = rpc;
              A asked = request;
              if (known != null && asked != null) {
                routine.answered(known.kind(), asked);
                tap.answered(
                    known, message, TimeUnit.NANOSECONDS.toMicros(gate.clock().nanos() - started));
              }
              super.onMessage(message);
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
              closed = true;
              timeouts.remove(id);
              RpcTap.Rpc known = rpc;
              if (known != null && !status.isOk()) {
                tap.failed(known, status.getCode().name());
              }
              super.onClose(status, trailers);
            }
          },
          headers);
      String droppedKind = options.getOption(DROPPED_KIND);
      if (droppedKind != null) {
        listTimeout(droppedKind);
      }
    }

    RpcTap.Rpc describe(A message) {
      return new RpcTap.Rpc(id, self, peer, tap.kind(method.getBareMethodName(), message));
    }

    /** The write of a chunk lists its own timeout, which depends on its progress. */
    private void listTimeout(String kind) {
      Deadline deadline = options.getDeadline();
      if (deadline == null
          || !gate.clock().isControllable()
          || !method.getType().clientSendsOneMessage()
          || RoutineTraffic.isBackground(kind)) {
        return;
      }
      // A step to this time must reach the timer of the transport.
      long due =
          gate.clock().after(deadline.timeRemaining(TimeUnit.NANOSECONDS))
              + CallDeadline.PRECISION_NANOS;
      timeouts.put(id, new NamedTimer(NamedTimer.Kind.REQUEST_TIMEOUT, peer.name(), kind, due));
      if (closed) {
        timeouts.remove(id);
      }
    }

    private void identify(Metadata headers) {
      headers.put(Headers.FROM, self.name());
      headers.put(Headers.RPC_ID, Long.toString(id));
    }

    @Override
    public void sendMessage(A message) {
      if (dropped) {
        return;
      }
      boolean first = rpc == null;
      RpcTap.Rpc known = rpc;
      if (known == null) {
        known = describe(message);
        request = message;
        rpc = known;
        queue.describe(known.kind());
        listTimeout(known.kind());
      }
      LinkRules.Decision decision = gate.decide(new Link(self, peer));
      if (first) {
        tap.sent(known, message, decision.delayMillis());
      }
      if (decision.dropped()) {
        dropped = true;
        tap.dropped(known, false, decision.rule());
        return;
      }
      queue.send(decision.delayMillis(), () -> super.sendMessage(message));
      if (decision.copies() > 1 && method.getType() == MethodDescriptor.MethodType.UNARY) {
        queue.send(decision.delayMillis(), () -> sendAgain(message));
      }
    }

    /** Sends a duplicate of the request, and ignores its reply. */
    private void sendAgain(A message) {
      ClientCall<A, B> again = next.newCall(method, options);
      Metadata headers = new Metadata();
      identify(headers);
      again.start(new Listener<B>() {}, headers);
      again.request(1);
      again.sendMessage(message);
      again.halfClose();
    }

    @Override
    public void halfClose() {
      if (!dropped) {
        queue.send(0, super::halfClose);
      }
    }

    @Override
    public boolean isReady() {
      return super.isReady() && !queue.isFull();
    }

    @Override
    public String toString() {
      return "GatedCall[" + id + " " + method.getBareMethodName() + "]";
    }
  }
}
