package sandstore.wire.multiplex;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import sandstore.proto.TrunkReply;
import sandstore.proto.TrunkRequest;
import sandstore.wire.transport.EventLoops;
import sandstore.wire.transport.Headers;

/** The server's end of a multiplexed stream. It dispatches requests and sends replies. */
final class MultiplexedStreamServer extends ServerCall.Listener<TrunkRequest> {
  static final Status CLOSING = Status.UNAVAILABLE.withDescription("the server is shutting down");

  private final MultiplexService service;
  private final ServerCall<TrunkRequest, TrunkReply> stream;
  private final String caller;
  private final Map<Long, ServerCallAdapter<?, ?>> serving = new ConcurrentHashMap<>();
  private final MessageBatcher<TrunkReply> replies =
      new MessageBatcher<>(EventLoops.SHARED, this::write);
  private boolean closed;

  MultiplexedStreamServer(
      MultiplexService service,
      ServerCall<TrunkRequest, TrunkReply> stream,
      String caller,
      Metadata headers) {
    this.service = service;
    this.stream = stream;
    this.caller = caller;
    replies.negotiate(headers);
  }

  @Override
  public void onMessage(TrunkRequest request) {
    dispatch(request);
    for (TrunkRequest later : request.getMoreList()) {
      dispatch(later);
    }
  }

  private void dispatch(TrunkRequest request) {
    if (request.getMethod().isEmpty()) {
      ServerCallAdapter<?, ?> cancelled = serving.remove(request.getCall());
      if (cancelled != null) {
        cancelled.cancel();
      }
      return;
    }
    ServerMethodDefinition<?, ?> method = service.method(request.getMethod());
    if (method == null) {
      refuse(request, Status.UNIMPLEMENTED.withDescription("no call " + request.getMethod()));
    } else if (service.isClosing()) {
      refuse(request, CLOSING);
    } else {
      serve(method, request);
    }
  }

  private <A, B> void serve(ServerMethodDefinition<A, B> method, TrunkRequest request) {
    var descriptor = method.getMethodDescriptor();
    Executor executor = service.executor(descriptor);
    long number = request.getCall();
    var call = new ServerCallAdapter<>(this, number, descriptor, stream.getAttributes(), executor);
    Metadata headers = new Metadata();
    headers.put(Headers.FROM, caller);
    headers.put(Headers.RPC_ID, request.getId());
    serving.put(number, call);
    try {
      executor.execute(
          () -> call.serve(method.getServerCallHandler(), headers, request.getMessage()));
    } catch (RejectedExecutionException closing) {
      call.close(CLOSING, new Metadata());
    }
  }

  private void refuse(TrunkRequest request, Status status) {
    answer(ReplyStatus.of(request.getCall(), status, new Metadata()));
  }

  /** Sends the reply that ends a call. */
  void answer(TrunkReply reply) {
    replies.add(reply);
    serving.remove(reply.getCall());
    if (service.isClosing()) {
      closeWhenIdle();
    }
  }

  /** Synchronized, because {@code sendMessage} is not thread-safe. */
  private synchronized void write(TrunkReply first, List<TrunkReply> more) {
    if (!closed) {
      stream.sendMessage(more.isEmpty() ? first : first.toBuilder().addAllMore(more).build());
    }
  }

  void closeWhenIdle() {
    if (!serving.isEmpty()) {
      return;
    }
    replies.flush();
    synchronized (this) {
      if (closed || !serving.isEmpty()) {
        return;
      }
      closed = true;
      stream.close(CLOSING, new Metadata());
    }
    service.remove(this);
  }

  /** The caller no longer needs the stream or its running calls. */
  @Override
  public void onHalfClose() {
    replies.flush();
    onCancel();
    stream.close(Status.OK, new Metadata());
  }

  /** The caller or the connection is gone. */
  @Override
  public void onCancel() {
    synchronized (this) {
      closed = true;
    }
    service.remove(this);
    serving.values().forEach(ServerCallAdapter::cancel);
    serving.clear();
  }
}
