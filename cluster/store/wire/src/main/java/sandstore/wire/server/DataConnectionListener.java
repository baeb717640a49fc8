package sandstore.wire.server;

import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import sandstore.proto.ConduitResponse;
import sandstore.wire.NodeId;
import sandstore.wire.Tls;
import sandstore.wire.Token;
import sandstore.wire.clock.RealTime;
import sandstore.wire.data.DataConnection;
import sandstore.wire.data.DataConnectionHandshake;
import sandstore.wire.data.DataConnectionPool;
import sandstore.wire.transport.DaemonThreads;

/**
 * Accepts data connections from callers that have the lab's token. Plain connections have a port of
 * their own on loopback. Connections with TLS arrive on the gRPC port, through {@link
 * SharedPortChannel}. Each connection gets a random id. Only calls of the peer that opened it may
 * use that id.
 */
@RealTime("connections are accepted while the clock is stopped")
public final class DataConnectionListener implements AutoCloseable {
  private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(2);

  private static final int THREADS = 8;

  /** The pause after a failed accept, for example when no file descriptor is left. */
  private static final long PAUSE_NANOS = 10_000_000;

  private static final int MAX_QUEUED = 64;

  /** The limit for connections that no call uses. */
  private static final int MAX_IDLE = 256;

  private final NodeId self;
  private final Token token;
  private final Tls tls;
  private final @Nullable ServerSocketChannel listener;
  private final ThreadPoolExecutor executor;
  private final SecureRandom random = new SecureRandom();
  private final Map<Long, DataConnection> idle = new ConcurrentHashMap<>();

  private DataConnectionListener(
      NodeId self, Token token, Tls tls, @Nullable ServerSocketChannel listener) {
    this.tls = tls;
    this.self = self;
    this.token = token;
    this.listener = listener;
    var queue = new ArrayBlockingQueue<Runnable>(MAX_QUEUED);
    var threads = new DaemonThreads("data-handshake");
    this.executor = new ThreadPoolExecutor(THREADS, THREADS, 1, TimeUnit.SECONDS, queue, threads);
    executor.allowCoreThreadTimeOut(true);
  }

  /** Opens a port only without TLS. With TLS, call {@link #share}. */
  public static DataConnectionListener open(NodeId self, Token token, Tls tls) throws IOException {
    return tls.isEnabled() ? new DataConnectionListener(self, token, tls, null) : open(self, token);
  }

  /** Listens on a port that the system chooses. */
  public static DataConnectionListener open(NodeId self, Token token) throws IOException {
    ServerSocketChannel listener = ServerSocketChannel.open();
    try {
      listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    } catch (IOException e) {
      listener.close();
      throw e;
    }
    DataConnectionListener opened = new DataConnectionListener(self, token, Tls.NONE, listener);
    new DaemonThreads("data-accept").newThread(() -> opened.acceptAll(listener)).start();
    return opened;
  }

  /** Describes how a caller can connect. */
  public ConduitResponse offer() {
    return ConduitResponse.newBuilder()
        .setPort(listener == null ? 0 : listener.socket().getLocalPort())
        .setTls(tls.isEnabled())
        .build();
  }

  /** Under TLS, makes the server pass data connections to this listener. */
  public NettyServerBuilder share(NettyServerBuilder server) {
    return tls.isEnabled()
        ? server.channelFactory(() -> new SharedPortChannel(this::accept))
        : server;
  }

  private void acceptAll(ServerSocketChannel port) {
    while (port.isOpen()) {
      try {
        accept(port.accept());
      } catch (IOException closedOrOutOfFiles) {
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }

  private void accept(SocketChannel caller) {
    try {
      executor.execute(() -> authenticate(caller));
    } catch (RejectedExecutionException tooMany) {
      DataConnection.closeQuietly(caller);
    }
  }

  private void authenticate(SocketChannel caller) {
    Closeable opened = caller;
    try {
      var connection = new DataConnection(caller, tls.newServerEngine(), this::recycle);
      opened = connection;
      var limit = DataConnection.StallPolicy.within(HANDSHAKE_TIMEOUT);
      var handshake = DataConnectionHandshake.receive(connection, limit);
      if (!token.matches(handshake.token())
          || !self.name().equals(handshake.to())
          || !CertificateNameCheck.allows(connection.tlsSession(), handshake.from())
          || !makeRoom()) {
        connection.close();
        return;
      }
      connection.identify(handshake.from(), freshId());
      connection.release(true); // first, because the caller may use the id at once
      if (!connection.write(ByteBuffer.allocate(Long.BYTES).putLong(0, connection.id()), limit)) {
        connection.close();
      }
    } catch (IOException | IllegalArgumentException invalid) {
      DataConnection.closeQuietly(opened);
    }
  }

  /** A caller whose host has crashed never closes its connections. */
  private boolean isAbandoned(DataConnection connection) {
    return tls.isEnabled()
        && connection.hasBeenIdleFor(DataConnectionPool.MAX_IDLE_TIME.multipliedBy(2));
  }

  private long freshId() {
    long id;
    do {
      id = random.nextLong();
    } while (id == 0 || idle.containsKey(id));
    return id;
  }

  /** At the limit, closes dead connections. Returns whether one more connection fits. */
  private boolean makeRoom() {
    if (idle.size() >= MAX_IDLE) {
      idle.forEach((id, connection) -> {
        // The check reads from the socket, so no call may take it meanwhile.
        if (idle.remove(id, connection)) {
          if (!isAbandoned(connection) && connection.isReusable()) {
            idle.put(id, connection);
          } else {
            connection.close();
          }
        }
      });
    }
    return idle.size() < MAX_IDLE;
  }

  /**
   * Takes a connection for one call. Release it before the reply, because the next call may use it
   * at once.
   *
   * @return null if this caller has no idle connection with this id
   */
  public @Nullable DataConnection take(long id, String caller) {
    DataConnection connection = idle.get(id);
    boolean owned = connection != null && connection.peer().equals(caller);
    return owned && idle.remove(id, connection) ? connection : null;
  }

  private void recycle(DataConnection connection) {
    if (!executor.isShutdown()) {
      idle.put(connection.id(), connection);
    } else {
      connection.close();
    }
  }

  @Override
  public void close() {
    executor.shutdownNow();
    if (listener != null) {
      DataConnection.closeQuietly(listener);
    }
    idle.values().forEach(DataConnection::close);
    idle.clear();
  }
}
