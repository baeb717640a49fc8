package sandstore.wire.multiplex;

import com.google.common.util.concurrent.MoreExecutors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import sandstore.proto.TrunkReply;
import sandstore.proto.TrunkRequest;
import sandstore.proto.TrunkServiceGrpc;
import sandstore.wire.data.DataConnection;
import sandstore.wire.transport.Headers;

/** The gRPC service that accepts multiplexed streams and dispatches their calls. */
public final class MultiplexService implements AutoCloseable {
  private final Map<String, ServerMethodDefinition<?, ?>> methods = new HashMap<>();
  private final Predicate<MethodDescriptor<?, ?>> direct;
  private final Executor executor;
  private final @Nullable IdleConnections dataConnections;
  private final Set<MultiplexedStreamServer> servers = ConcurrentHashMap.newKeySet();
  private volatile boolean closing;

  /** The data connections that callers have opened. */
  public interface IdleConnections {
    /** Takes a connection. Returns null if this caller has no idle one with this id. */
    @Nullable DataConnection take(long id, String caller);
  }

  /**
   * @param services the services, with all interceptors that their calls must pass
   * @param direct selects the methods whose handlers never block. They run on the network thread
   * @param executor runs the other handlers
   * @param dataConnections null if this server has none
   */
  public MultiplexService(
      Collection<ServerServiceDefinition> services,
      Predicate<MethodDescriptor<?, ?>> direct,
      Executor executor,
      @Nullable IdleConnections dataConnections) {
    for (ServerServiceDefinition service : services) {
      for (ServerMethodDefinition<?, ?> method : service.getMethods()) {
        if (method.getMethodDescriptor().getType().serverSendsOneMessage()) {
          methods.put(method.getMethodDescriptor().getFullMethodName(), method);
        }
      }
    }
    this.direct = direct;
    this.executor = executor;
    this.dataConnections = dataConnections;
  }

  /** Returns the definition to add to a server. Its handler never blocks. */
  public ServerServiceDefinition definition() {
    return ServerServiceDefinition.builder(TrunkServiceGrpc.getServiceDescriptor())
        .addMethod(TrunkServiceGrpc.getCarryMethod(), this::accept)
        .build();
  }

  private ServerCall.Listener<TrunkRequest> accept(
      ServerCall<TrunkRequest, TrunkReply> stream, Metadata headers) {
    String caller = headers.get(Headers.FROM);
    if (caller == null || closing) {
      Status unnamed = Status.INVALID_ARGUMENT.withDescription("the caller's name is missing");
      stream.close(closing ? MultiplexedStreamServer.CLOSING : unnamed, new Metadata());
      return new ServerCall.Listener<>() {};
    }
    MultiplexedStreamServer server = new MultiplexedStreamServer(this, stream, caller, headers);
    servers.add(server);
    Metadata offers = MessageBatcher.offer(new Metadata());
    offers.put(Headers.STREAMS, "1");
    if (dataConnections != null) {
      offers.put(Headers.SOCKETS, "1");
    }
    stream.sendHeaders(offers); // the caller waits for them before it uses the stream
    stream.request(Integer.MAX_VALUE); // a server does not limit ordinary calls either
    if (closing) { // close() ran meanwhile and may have missed this stream
      server.closeWhenIdle();
    }
    return server;
  }

  /** Returns null if no method of this name has a single reply. */
  @Nullable ServerMethodDefinition<?, ?> method(String fullName) {
    return methods.get(fullName);
  }

  /** Runs one call's steps in order. */
  Executor executor(MethodDescriptor<?, ?> method) {
    return direct.test(method)
        ? MoreExecutors.directExecutor()
        : MoreExecutors.newSequentialExecutor(executor);
  }

  /** Returns null if this caller has no idle data connection with this id. */
  @Nullable DataConnection takeConnection(long id, String caller) {
    return dataConnections == null ? null : dataConnections.take(id, caller);
  }

  boolean isClosing() {
    return closing;
  }

  void remove(MultiplexedStreamServer server) {
    servers.remove(server);
  }

  /** Rejects new calls. Each stream closes after its last running call. */
  @Override
  public void close() {
    closing = true;
    servers.forEach(MultiplexedStreamServer::closeWhenIdle);
  }
}
