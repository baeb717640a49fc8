package sandstore.wire.data;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import sandstore.proto.ChunkServiceGrpc;
import sandstore.proto.ConduitRequest;

/**
 * The data connections of one process to one peer at one address. The pool asks the peer for its
 * port once. A failure here does not fail a call, because the gRPC frames can carry the data
 * instead.
 */
public final class DataConnectionPool implements Closeable {
  private static final int NOT_ASKED = -1;
  private static final int NONE = 0;
  private static final int TIMEOUT_MILLIS = 1_000;

  /** Connections above this limit are closed after use. */
  private static final int MAX_IDLE = 8;

  private final DataConnectionHandshake handshake;
  private final String host;
  private final Channel channel;
  private final Deque<DataConnection> idle = new ConcurrentLinkedDeque<>();
  private volatile int port = NOT_ASKED;
  private volatile boolean closed;

  /**
   * @param channel a channel to the peer that no link rule affects
   */
  public DataConnectionPool(DataConnectionHandshake handshake, String host, Channel channel) {
    this.handshake = handshake;
    this.host = host;
    this.channel = channel;
  }

  /** Returns a connection for one call, or null if none is available. */
  public @Nullable DataConnection borrow() {
    for (DataConnection pooled = idle.poll(); pooled != null; pooled = idle.poll()) {
      if (pooled.isReusable()) {
        return pooled;
      }
      pooled.close();
    }
    return closed || !hasDataPort() ? null : connect();
  }

  private void recycle(DataConnection connection) {
    if (closed || idle.size() >= MAX_IDLE) {
      connection.close();
    } else {
      idle.push(connection);
    }
  }

  private boolean hasDataPort() {
    if (port == NOT_ASKED) {
      try {
        port =
            ChunkServiceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .conduit(ConduitRequest.getDefaultInstance())
                .getPort();
      } catch (StatusRuntimeException e) {
        if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
          port = NONE;
        }
      }
    }
    return port > NONE;
  }

  private @Nullable DataConnection connect() {
    SocketChannel socket = null;
    boolean connected = false;
    try {
      socket = SocketChannel.open();
      socket.socket().connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
      socket.socket().setTcpNoDelay(true);
      socket.socket().setSoTimeout(TIMEOUT_MILLIS);
      handshake.send(socket.socket().getOutputStream());
      long id = new DataInputStream(socket.socket().getInputStream()).readLong();
      DataConnection connection = new DataConnection(socket, handshake.to(), id, this::recycle);
      connected = true;
      return connection;
    } catch (IOException refused) {
      return null;
    } finally {
      if (socket != null && !connected) {
        DataConnection.closeQuietly(socket);
      }
    }
  }

  @Override
  public void close() {
    closed = true;
    for (DataConnection pooled = idle.poll(); pooled != null; pooled = idle.poll()) {
      pooled.close();
    }
  }
}
