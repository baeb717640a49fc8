package sandstore.wire.multiplex;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.proto.TrunkReply;
import sandstore.proto.TrunkRequest;

/** Presents a multiplexed call to a handler as an ordinary {@link ServerCall}. */
final class ServerCallAdapter<A, B> extends ServerCall<A, B> {
  private static final Logger LOG = LoggerFactory.getLogger(ServerCallAdapter.class);

  /** gRPC accepts messages of 4 MiB. The envelope of a reply takes less than 1 KiB. */
  private static final int MAX_ANSWER_BYTES = (4 << 20) - (1 << 10);

  private final MultiplexedStreamServer server;
  private final long number;
  private final MethodDescriptor<A, B> method;
  private final Attributes attributes;
  private final Executor executor;
  private volatile Listener<A> listener = new Listener<>() {};
  private volatile boolean cancelled;
  private @Nullable B answer;
  private boolean closed;

  /**
   * @param executor runs the steps of this call one after the other
   */
  ServerCallAdapter(
      MultiplexedStreamServer server,
      long number,
      MethodDescriptor<A, B> method,
      Attributes attributes,
      Executor executor) {
    this.server = server;
    this.number = number;
    this.method = method;
    this.attributes = attributes;
    this.executor = executor;
  }

  void serve(ServerCallHandler<A, B> handler, Metadata headers, TrunkRequest request) {
    if (cancelled) {
      return;
    }
    try {
      List<A> messages = new ArrayList<>(1 + request.getLaterMessagesCount());
      messages.add(parse(request.getMessage()));
      for (int i = 0; i < request.getLaterMessagesCount(); i++) {
        messages.add(parse(request.getLaterMessages(i)));
      }
      listener = handler.startCall(this, headers);
      listener.onReady();
      messages.forEach(listener::onMessage);
      listener.onHalfClose();
    } catch (RuntimeException e) {
      LOG.error("failed to serve {}", method.getFullMethodName(), e);
      close(Status.UNKNOWN.withDescription("the handler failed"), new Metadata());
    }
  }

  private A parse(ByteString message) {
    return method.parseRequest(new MessageInput(message));
  }

  /** Notifies the handler that the caller has cancelled the call. */
  void cancel() {
    cancelled = true;
    try {
      executor.execute(() -> listener.onCancel()); // serve() may set the field before this runs
    } catch (RejectedExecutionException closing) {
      // The executor is shutting down, and that ends the handler too.
    }
  }

  @Override
  public void request(int count) {
    // All requests have arrived already.
  }

  @Override
  public void sendHeaders(Metadata headers) {
    // A multiplexed call needs no reply headers.
  }

  @Override
  public void sendMessage(B message) {
    answer = message;
  }

  @Override
  public void close(Status status, Metadata trailers) {
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
    }
    if (cancelled) {
      return;
    }
    server.answer(status.isOk() ? reply() : ReplyStatus.of(number, status, trailers));
    listener.onComplete();
  }

  private TrunkReply reply() {
    if (!(answer instanceof MessageLite message)) {
      return ReplyStatus.of(number, Status.INTERNAL.withDescription("no answer"), new Metadata());
    }
    int size = message.getSerializedSize();
    if (size > MAX_ANSWER_BYTES) { // the caller would close the whole stream, not just this call
      Status tooLarge = Status.RESOURCE_EXHAUSTED.withDescription("a reply of " + size + " bytes");
      return ReplyStatus.of(number, tooLarge, new Metadata());
    }
    return TrunkReply.newBuilder().setCall(number).setMessage(message.toByteString()).build();
  }

  @Override
  public boolean isCancelled() {
    return cancelled;
  }

  @Override
  public boolean isReady() {
    return !closed;
  }

  @Override
  public Attributes getAttributes() {
    return attributes;
  }

  @Override
  public MethodDescriptor<A, B> getMethodDescriptor() {
    return method;
  }
}
