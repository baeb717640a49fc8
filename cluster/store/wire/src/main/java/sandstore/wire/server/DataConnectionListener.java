package sandstore.wire.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.security.SecureRandom;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import sandstore.wire.NodeId;
import sandstore.wire.Token;
import sandstore.wire.data.DataConnection;
import sandstore.wire.data.DataConnectionHandshake;
import sandstore.wire.transport.DaemonThreads;

/**
 * Accepts data connections on loopback from callers that have the lab's token. Each connection gets
 * a random id. Only calls of the peer that opened it may use that id.
 */
public final class DataConnectionListener implements AutoCloseable {
  /** The read timeout during a handshake. */
  private static final int HANDSHAKE_MILLIS = 2_000;

  private static final int THREADS = 2;

  /** The pause after a failed accept, for example when no file descriptor is left. */
  private static final long PAUSE_NANOS = 10_000_000;

  private static final int MAX_QUEUED = 64;

  /** The limit for connections that no call uses. */
  private static final int MAX_IDLE = 256;

  private final NodeId self;
  private final Token token;
  private final ServerSocketChannel listener;
  private final ThreadPoolExecutor executor;
  private final SecureRandom random = new SecureRandom();
  private final Map<Long, DataConnection> idle = new ConcurrentHashMap<>();

  private DataConnectionListener(NodeId self, Token token, ServerSocketChannel listener) {
    this.self = self;
    this.token = token;
    this.listener = listener;
    var queue = new ArrayBlockingQueue<Runnable>(MAX_QUEUED);
    var threads = new DaemonThreads("data-handshake");
    this.executor = new ThreadPoolExecutor(THREADS, THREADS, 1, TimeUnit.SECONDS, queue, threads);
    executor.allowCoreThreadTimeOut(true);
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
    DataConnectionListener opened = new DataConnectionListener(self, token, listener);
    new DaemonThreads("data-accept").newThread(opened::accept).start();
    return opened;
  }

  public int port() {
    return listener.socket().getLocalPort();
  }

  private void accept() {
    while (listener.isOpen()) {
      try {
        SocketChannel caller = listener.accept();
        try {
          executor.execute(() -> authenticate(caller));
        } catch (RejectedExecutionException tooMany) {
          caller.close();
        }
      } catch (IOException closedOrOutOfFiles) {
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }

  private void authenticate(SocketChannel caller) {
    boolean accepted = false;
    try {
      caller.socket().setSoTimeout(HANDSHAKE_MILLIS);
      var handshake = DataConnectionHandshake.receive(caller.socket().getInputStream());
      if (token.matches(handshake.token()) && self.name().equals(handshake.to()) && makeRoom()) {
        caller.socket().setTcpNoDelay(true);
        long id = freshId();
        idle.put(id, new DataConnection(caller, handshake.from(), id, this::recycle));
        accepted = true;
        caller.write(ByteBuffer.allocate(Long.BYTES).putLong(0, id));
      }
    } catch (IOException | IllegalArgumentException invalid) {
      accepted = false;
    } finally {
      if (!accepted) {
        DataConnection.closeQuietly(caller);
      }
    }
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
      idle.forEach(
          (id, connection) -> {
            // The check reads from the socket, so no call may take it meanwhile.
            if (idle.remove(id, connection)) {
              if (connection.isReusable()) {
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
    if (listener.isOpen()) {
      idle.put(connection.id(), connection);
    } else {
      connection.close();
    }
  }

  @Override
  public void close() {
    executor.shutdownNow();
    DataConnection.closeQuietly(listener);
    idle.values().forEach(DataConnection::close);
    idle.clear();
  }
}
