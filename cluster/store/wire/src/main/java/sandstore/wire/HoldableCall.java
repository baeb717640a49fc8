package sandstore.wire;

import com.google.common.util.concurrent.MoreExecutors;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import sandstore.proto.RpcDetail;
import sandstore.wire.multiplex.MultiplexedChannel;
import sandstore.wire.transport.CallDeadline;
import sandstore.wire.transport.Headers;
import sandstore.wire.transport.HeldTime;

/**
 * A call whose request or reply a rule or the clock may hold. The real call and its timeout start
 * only when the first message is released. If the reply may be held, {@link HeldReplyListener} runs
 * the timeout instead of gRPC.
 *
 * <p>For a dropped request, the real call starts but sends nothing. The caller sees the same as on
 * a cut link.
 */
public final class HoldableCall<A, B> extends ClientCall<A, B> implements MessageHolds.Message {
  /**
   * The way to the server. It is asked on delivery, because the server may have a new address by
   * then.
   */
  interface Route {
    /**
     * Creates the real call.
     *
     * @throws StatusRuntimeException if the server {@link #isDown}
     */
    <A, B> ClientCall<A, B> createCall(MethodDescriptor<A, B> method, CallOptions options);

    boolean isDown();

    /** What a stopped or slow clock does to this request. */
    ClockWait clockWait(RpcTap.Rpc rpc, Object request, RpcDetail detail);

    /** Makes the server send its buffered headers, then runs the callback. */
    void flush(Runnable then);
  }

  private static final long NO_LIMIT = -1;

  private final LinkGate gate;
  private final Link link;
  private final RpcTap tap;
  private final MethodDescriptor<A, B> method;
  private final CallOptions options;
  private final Route route;
  private final long id = LinkClientInterceptor.nextId();
  private final long limitNanos;

  private final List<A> messages = new ArrayList<>();
  private Listener<B> listener = new Listener<>() {};
  private Metadata headers = new Metadata();
  private int requested;
  private boolean halfClosed;
  private long number;
  private long heldSince;

  // Read without the lock, because the reader may hold a lock that the listener needs.
  private volatile boolean begun;
  private volatile boolean held;
  private volatile boolean ended;
  private volatile @Nullable ClientCall<A, B> delegate;

  HoldableCall(
      LinkGate gate,
      Link link,
      RpcTap tap,
      MethodDescriptor<A, B> method,
      CallOptions options,
      Route route) {
    this.gate = gate;
    this.link = link;
    this.tap = tap;
    this.method = method;
    this.options = options.withOption(LinkClientInterceptor.ID, id);
    this.route = route;
    Deadline deadline = options.getDeadline();
    this.limitNanos = deadline == null ? NO_LIMIT : deadline.timeRemaining(TimeUnit.NANOSECONDS);
  }

  /** Whether the request is held now. */
  public boolean isHeld() {
    return held;
  }

  @Override
  public synchronized void start(Listener<B> newListener, Metadata newHeaders) {
    listener = newListener;
    headers = newHeaders;
  }

  @Override
  public synchronized void request(int count) {
    ClientCall<A, B> call = delegate;
    if (call == null) {
      requested += count;
    } else {
      call.request(count);
    }
  }

  @Override
  public synchronized void sendMessage(A message) {
    if (ended) {
      return;
    }
    ClientCall<A, B> call = delegate;
    if (call != null) {
      call.sendMessage(message);
      return;
    }
    begun = true;
    messages.add(message);
    if (messages.size() == 1 && !method.getType().clientSendsOneMessage()) {
      holdOrDeliver(message);
    }
  }

  /**
   * A single request gets here at its half-close. Before that, its sender still needs this call's
   * lock, and may hold another lock that the listener of a failed delivery needs.
   */
  private void holdOrDeliver(A message) {
    RpcTap.Rpc rpc = rpc(id, message);
    RpcDetail detail = tap.detail(message);
    MessageHolds holds = gate.holds();
    boolean byRule = holds.shouldHold(link, rpc.kind(), false, detail);
    ClockWait wait = holds.waitsForClock() ? route.clockWait(rpc, message, detail) : ClockWait.NONE;
    if (!byRule && wait == ClockWait.NONE) {
      deliver();
      return;
    }
    heldSince = gate.clock().nanos();
    held = true;
    number =
        byRule
            ? holds.hold(rpc, false, detail, this, tap)
            : holds.holdForClock(rpc, false, detail, wait, this, tap);
  }

  @Override
  public boolean isUndeliverable() {
    return route.isDown();
  }

  private RpcTap.Rpc rpc(long rpcId, A message) {
    String kind = tap.kind(String.valueOf(method.getBareMethodName()), message);
    return new RpcTap.Rpc(rpcId, link.from(), link.to(), kind);
  }

  @Override
  public synchronized void halfClose() {
    if (ended) {
      return;
    }
    ClientCall<A, B> call = delegate;
    if (call != null) {
      call.halfClose();
      return;
    }
    halfClosed = true;
    if (method.getType().clientSendsOneMessage() && !messages.isEmpty()) {
      holdOrDeliver(messages.get(0));
    } else if (!held) {
      deliver();
    }
  }

  @Override
  public void cancel(@Nullable String why, @Nullable Throwable cause) {
    Listener<B> toClose;
    synchronized (this) {
      ClientCall<A, B> call = delegate;
      if (call != null) {
        call.cancel(why, cause);
        return;
      }
      if (ended) {
        return;
      }
      ended = true;
      toClose = listener;
    }
    if (held) {
      gate.holds().cancel(number, "its sender gave up");
    }
    close(toClose, Status.CANCELLED.withDescription(why).withCause(cause), new Metadata());
  }

  /** Uses the caller's executor, because a blocking stub waits on it. */
  private void close(Listener<B> toClose, Status status, Metadata trailers) {
    Objects.requireNonNullElse(options.getExecutor(), MoreExecutors.directExecutor())
        .execute(() -> toClose.onClose(status, trailers));
  }

  @Override
  public boolean isReady() {
    ClientCall<A, B> call = delegate;
    return call == null ? !begun && !ended : call.isReady();
  }

  @Override
  public Attributes getAttributes() {
    ClientCall<A, B> call = delegate;
    return call == null ? Attributes.EMPTY : call.getAttributes();
  }

  @Override
  public synchronized void deliver() {
    endHold();
    if (ended || delegate != null) {
      return;
    }
    boolean pausable =
        limitNanos != NO_LIMIT && gate.holds().rules().mayHold(link.reversed(), true);
    if (pausable) {
      headers.put(Headers.PAUSES_TIMEOUT, "1");
    }
    var timeout =
        new HeldReplyListener<>(listener, options, limitNanos, gate, route::flush, this::timeOut);
    boolean underway =
        pausable
            ? startCall(
                options.withDeadline(null).withOption(MultiplexedChannel.OWN_STREAM, true), timeout)
            : startCall(withTimeout(), listener);
    if (underway) {
      messages.forEach(m -> delegate().sendMessage(m));
      messages.clear();
      if (halfClosed) {
        delegate().halfClose();
      }
      if (pausable) {
        timeout.startTimer();
      }
    }
  }

  private void endHold() {
    if (held) {
      held = false;
      HeldTime.add(options, gate.clock().nanos() - heldSince);
    }
  }

  private void timeOut() {
    synchronized (this) {
      ended = true; // nothing may be sent on a call that was cancelled
    }
    delegate().cancel("no answer in time", null);
  }

  @Override
  public synchronized void drop() {
    endHold();
    if (ended || delegate != null) {
      return;
    }
    String kind = rpc(id, messages.get(0)).kind();
    if (startCall(withTimeout().withOption(LinkClientInterceptor.DROPPED_KIND, kind), listener)) {
      messages.clear();
      ended = true; // sends nothing more; a cancel or the deadline ends the call
    }
  }

  private CallOptions withTimeout() {
    return limitNanos == NO_LIMIT
        ? options
        : options.withDeadline(CallDeadline.after(gate.clock(), limitNanos));
  }

  private ClientCall<A, B> delegate() {
    return Objects.requireNonNull(delegate, "the call has not started");
  }

  /** Returns false, and closes the listener, if the peer has no address any more. */
  private boolean startCall(CallOptions callOptions, Listener<B> callListener) {
    try {
      ClientCall<A, B> call = route.createCall(method, callOptions);
      delegate = call;
      call.start(callListener, headers);
      if (requested > 0) {
        call.request(requested);
      }
      return true;
    } catch (StatusRuntimeException e) {
      ended = true;
      Metadata trailers = e.getTrailers();
      close(listener, e.getStatus(), trailers == null ? new Metadata() : trailers);
      return false;
    }
  }

  @Override
  public synchronized Optional<MessageHolds.Copy> copy() {
    if (method.getType() != MethodType.UNARY || messages.isEmpty()) {
      return Optional.empty();
    }
    A message = messages.get(0);
    long copyId = LinkClientInterceptor.nextId();
    return Optional.of(new MessageHolds.Copy(rpc(copyId, message), new Duplicate(copyId, message)));
  }

  /** Sends the same request as a separate call, and ignores the reply. */
  private final class Duplicate implements MessageHolds.Message {
    private final long copyId;
    private final A message;

    Duplicate(long copyId, A message) {
      this.copyId = copyId;
      this.message = message;
    }

    @Override
    public void deliver() {
      try {
        CallOptions copyOptions = withTimeout().withOption(LinkClientInterceptor.ID, copyId);
        var unused = ClientCalls.futureUnaryCall(route.createCall(method, copyOptions), message);
      } catch (StatusRuntimeException unreachable) {
        // The peer is gone, and no caller waits for this reply.
      }
    }

    @Override
    public void drop() {}

    @Override
    public boolean isUndeliverable() {
      return route.isDown();
    }
  }

  @Override
  public String toString() {
    return "HoldableCall[" + id + " " + method.getBareMethodName() + "]";
  }
}
