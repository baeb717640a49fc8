package sandstore.wire.multiplex;

import com.google.protobuf.MessageLite;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import sandstore.proto.TrunkReply;
import sandstore.proto.TrunkRequest;
import sandstore.wire.transport.CallDeadline;
import sandstore.wire.transport.ExpiryCheck;
import sandstore.wire.transport.Headers;

/**
 * One call on a multiplexed stream. It sends its requests together, at the half-close. It falls
 * back to an ordinary gRPC call if they are large, or if the stream is full or closes before that.
 */
final class MultiplexedCall<A, B> extends ClientCall<A, B> {

  private final MultiplexedStream stream;
  private final Channel channel;
  private final MethodDescriptor<A, B> method;
  private final CallOptions options;
  private final long number;
  private final AtomicBoolean completed = new AtomicBoolean();

  private Listener<B> listener = new Listener<>() {};
  private Metadata headers = new Metadata();
  private long due = ExpiryCheck.NEVER;
  private final List<A> messages = new ArrayList<>(2);
  private volatile boolean sent;
  private volatile boolean cancelled;
  private volatile @Nullable ClientCall<A, B> fallback;

  MultiplexedCall(
      MultiplexedStream stream,
      Channel channel,
      MethodDescriptor<A, B> method,
      CallOptions options) {
    this.stream = stream;
    this.channel = channel;
    this.method = method;
    this.options = options;
    this.number = stream.number();
  }

  long number() {
    return number;
  }

  /** The deadline, in cluster time. */
  long due() {
    return due;
  }

  @Override
  public void start(Listener<B> newListener, Metadata newHeaders) {
    listener = newListener;
    headers = newHeaders;
    // From here on the request counts as possibly sent, as it does on a cut link.
    for (ClientStreamTracer.Factory tracer : options.getStreamTracerFactories()) {
      tracer
          .newClientStreamTracer(ClientStreamTracer.StreamInfo.newBuilder().build(), headers)
          .streamCreated(Attributes.EMPTY, headers);
    }
    Deadline deadline = options.getDeadline();
    if (deadline != null) {
      due = CallDeadline.dueNanos(deadline, stream.clock());
    }
    stream.register(this);
  }

  /** The single reply needs no flow control, except in a fallback call. */
  @Override
  public void request(int count) {
    ClientCall<A, B> other = fallback;
    if (other != null) {
      other.request(count);
    }
  }

  @Override
  public void sendMessage(A newMessage) {
    messages.add(newMessage);
  }

  @Override
  public void halfClose() {
    if (messages.isEmpty()) {
      abort(Status.INTERNAL.withDescription("a call without a message"));
      return;
    }
    sent = true;
    if (!fits() || !stream.send(request())) {
      fallBack();
    }
  }

  private boolean fits() {
    long bytes = 0;
    for (int i = 0; i < messages.size(); i++) {
      bytes += body(i).getSerializedSize();
    }
    return bytes <= MultiplexedChannel.MAX_BYTES && stream.isReady();
  }

  private MessageLite body(int index) {
    return (MessageLite) messages.get(index);
  }

  private TrunkRequest request() {
    String name = headers.get(Headers.RPC_ID);
    TrunkRequest.Builder request =
        TrunkRequest.newBuilder()
            .setCall(number)
            .setMethod(method.getFullMethodName())
            .setId(name == null ? "" : name)
            .setMessage(body(0).toByteString());
    for (int i = 1; i < messages.size(); i++) {
      request.addLaterMessages(body(i).toByteString());
    }
    if (method.getType() != MethodDescriptor.MethodType.UNARY && due != ExpiryCheck.NEVER) {
      request.setTimeoutNanos(Math.max(1, due - stream.clock().nanos()));
    }
    return request.build();
  }

  private void fallBack() {
    if (stream.unregister(this)) { // otherwise the call has ended, and its listener is closed
      ClientCall<A, B> other = newFallbackCall();
      fallback = other;
      other.start(listener, headers);
      other.request(2); // as in gRPC's stubs, to detect a second reply as an error
      messages.forEach(other::sendMessage);
      other.halfClose();
      if (cancelled) { // another thread cancelled it meanwhile
        other.cancel("cancelled", null);
      }
    }
  }

  /** Detaches the call from the RPC that this thread may be serving, so that it can outlive it. */
  private ClientCall<A, B> newFallbackCall() {
    Context before = Context.ROOT.attach();
    try {
      return channel.newCall(method, options);
    } finally {
      Context.ROOT.detach(before);
    }
  }

  @Override
  public void cancel(@Nullable String why, @Nullable Throwable cause) {
    cancelled = true;
    ClientCall<A, B> other = fallback;
    if (other == null) {
      abort(Status.CANCELLED.withDescription(why).withCause(cause));
    } else {
      other.cancel(why, cause);
    }
  }

  /** Ends the call. Cancels it on the server too, if the request may have been sent. */
  void abort(Status status) {
    if (stream.unregister(this)) {
      if (sent) {
        var unused = stream.send(TrunkRequest.newBuilder().setCall(number).build());
      }
      end(status);
    }
  }

  void onReply(TrunkReply reply) {
    Status status = ReplyStatus.status(reply);
    if (!status.isOk()) {
      complete(() -> listener.onClose(status, ReplyStatus.trailers(reply)));
      return;
    }
    B answer;
    try {
      answer = method.parseResponse(new MessageInput(reply.getMessage()));
    } catch (RuntimeException unreadable) {
      end(Status.INTERNAL.withDescription("an unreadable answer").withCause(unreadable));
      return;
    }
    complete(() -> {
      listener.onHeaders(new Metadata());
      listener.onMessage(answer);
      listener.onClose(Status.OK, new Metadata());
    });
  }

  void end(Status status) {
    complete(() -> listener.onClose(status, new Metadata()));
  }

  /**
   * Notifies the listener once. Uses the caller's executor, because a blocking stub waits on it.
   */
  private void complete(Runnable callback) {
    if (completed.compareAndSet(false, true)) {
      Executor executor = options.getExecutor();
      if (executor == null) {
        callback.run();
      } else {
        executor.execute(callback);
      }
    }
  }

  @Override
  public String toString() {
    return "MultiplexedCall[" + number + " " + method.getBareMethodName() + "]";
  }
}
