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
import org.jspecify.annotations.Nullable;
import sandstore.proto.TrunkReply;
import sandstore.proto.TrunkRequest;
import sandstore.wire.data.DataConnection;
import sandstore.wire.transport.EventLoops;
import sandstore.wire.transport.Headers;

/** The server's end of a multiplexed stream. It dispatches requests and sends replies. */
final class MultiplexedStreamServer extends ServerCall.Listener<TrunkRequest> {
  static final Status CLOSING = Status.UNAVAILABLE.withDescription("the server is shutting down");

  private static final Status SOCKET_LOST =
      Status.UNAVAILABLE.withDescription("the data connection was lost");

  private final MultiplexService service;
  private final ServerCall<TrunkRequest, TrunkReply> stream;
  private final String caller;
  private final Map<Long, ServerCallAdapter<?, ?>> serving = new ConcurrentHashMap<>();
  private final MessageBatcher<TrunkReply> replies =
      new MessageBatcher<>(EventLoops.SHARED, this::write);

  /** Carries the messages instead of the stream, once it is set. */
  private volatile @Nullable MessageSocket<TrunkRequest> socket;

  private volatile boolean closed;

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
    if (closed) {
      return;
    }
    if (request.getDataConnection() != 0) {
      if (!moveTo(request.getDataConnection())) {
        end(Status.INVALID_ARGUMENT.withDescription("no such data connection"));
      }
      return;
    }
    dispatch(request);
    for (TrunkRequest later : request.getMoreList()) {
      dispatch(later);
    }
  }

  private synchronized boolean moveTo(long id) {
    DataConnection connection =
        closed || socket != null ? null : service.takeConnection(id, caller);
    if (connection == null) {
      return false;
    }
    var moved =
        new MessageSocket<>(
            connection.detach(), TrunkRequest.parser(), this::onMessage, () -> end(SOCKET_LOST));
    socket = moved;
    moved.start();
    return true;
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
    if (request.getTimeoutNanos() > 0) {
      headers.put(Headers.TIMEOUT, Long.toString(request.getTimeoutNanos()));
    }
    serving.put(number, call);
    try {
      executor.execute(() -> call.serve(method.getServerCallHandler(), headers, request));
    } catch (RejectedExecutionException closing) {
      call.close(CLOSING, new Metadata());
    }
  }

  private void refuse(TrunkRequest request, Status status) {
    answer(ReplyStatus.of(request.getCall(), status, new Metadata()));
  }

  /** Sends the reply that ends a call. */
  void answer(TrunkReply reply) {
    MessageSocket<?> moved = socket;
    if (moved != null && moved.prefersDirectSend(serving.size())) {
      replies.addAndFlush(reply);
    } else {
      replies.add(reply);
    }
    serving.remove(reply.getCall());
    if (service.isClosing()) {
      closeWhenIdle();
    }
  }

  /** Synchronized, because {@code sendMessage} is not thread-safe. */
  private synchronized void write(TrunkReply first, List<TrunkReply> more) {
    if (closed) {
      return;
    }
    TrunkReply message = more.isEmpty() ? first : first.toBuilder().addAllMore(more).build();
    MessageSocket<?> moved = socket;
    if (moved == null) {
      stream.sendMessage(message);
    } else {
      moved.send(message);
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
    release();
  }

  /** The caller no longer needs the stream or its running calls. */
  @Override
  public void onHalfClose() {
    replies.flush();
    end(Status.OK);
  }

  private void end(Status status) {
    synchronized (this) {
      if (!closed) {
        closed = true;
        stream.close(status, new Metadata());
      }
    }
    release();
  }

  /** The caller or the connection is gone. */
  @Override
  public void onCancel() {
    synchronized (this) {
      closed = true;
    }
    release();
  }

  private void release() {
    service.remove(this);
    MessageSocket<?> moved = socket;
    if (moved != null) {
      moved.close(() -> {});
    }
    serving.values().forEach(ServerCallAdapter::cancel);
    serving.clear();
  }
}
