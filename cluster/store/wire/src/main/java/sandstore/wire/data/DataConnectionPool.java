package sandstore.wire.data;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;
import sandstore.proto.ChunkServiceGrpc;
import sandstore.proto.ConduitRequest;
import sandstore.proto.ConduitResponse;
import sandstore.wire.clock.RealTime;

/**
 * The data connections of one process to one peer at one address. The pool asks the peer for its
 * port once. A failure here does not fail a call, because the gRPC frames can carry the data
 * instead.
 */
@RealTime("connections are opened while the clock is stopped")
public final class DataConnectionPool implements Closeable {
  /**
   * A caller does not reuse a connection after this time, because a NAT may have dropped it
   * silently.
   */
  public static final Duration MAX_IDLE_TIME = Duration.ofSeconds(30);

  /**
   * The pause after a failed TLS connection. A proxy that allows only gRPC would delay every chunk.
   */
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(10);

  private static final int NOT_ASKED = -1;
  private static final int NONE = 0;
  private static final int TIMEOUT_MILLIS = 1_000;

  /** Connections above this limit are closed after use. */
  private static final int MAX_IDLE = 8;

  private final DataConnectionHandshake handshake;
  private final InetSocketAddress address;
  private final @Nullable Supplier<SSLEngine> engines;
  private final Channel channel;
  private final Deque<DataConnection> idle = new ConcurrentLinkedDeque<>();
  private volatile int port = NOT_ASKED;
  private volatile long notBeforeNanos = System.nanoTime();
  private volatile boolean closed;

  /**
   * Creates an empty pool.
   *
   * @param address of the peer's gRPC server
   * @param engines creates engines that verify the peer's name; null without TLS
   * @param channel a channel to the peer that no link rule affects
   */
  public DataConnectionPool(
      DataConnectionHandshake handshake,
      InetSocketAddress address,
      @Nullable Supplier<SSLEngine> engines,
      Channel channel) {
    this.handshake = handshake;
    this.address = address;
    this.engines = engines;
    this.channel = channel;
  }

  /** Like {@link #borrow}, but opens no connection, and so never waits for the peer. */
  public @Nullable DataConnection borrowIdle() {
    for (DataConnection pooled = idle.poll(); pooled != null; pooled = idle.poll()) {
      if ((engines == null || !pooled.hasBeenIdleFor(MAX_IDLE_TIME)) && pooled.isReusable()) {
        return pooled;
      }
      pooled.close();
    }
    return null;
  }

  /** Returns a connection for one call, or null if none is available. */
  public @Nullable DataConnection borrow() {
    DataConnection pooled = borrowIdle();
    if (pooled != null) {
      return pooled;
    }
    if (closed || System.nanoTime() - notBeforeNanos < 0) {
      return null;
    }
    int dataPort = dataPort();
    DataConnection fresh = dataPort > NONE ? connect(dataPort) : null;
    if (fresh == null && engines != null && !Thread.currentThread().isInterrupted()) {
      notBeforeNanos = System.nanoTime() + RETRY_PAUSE.toNanos();
    }
    return fresh;
  }

  private void recycle(DataConnection connection) {
    if (closed || idle.size() >= MAX_IDLE) {
      connection.close();
    } else {
      idle.push(connection);
    }
  }

  private int dataPort() {
    if (port == NOT_ASKED) {
      try {
        ConduitResponse offer =
            ChunkServiceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .conduit(ConduitRequest.getDefaultInstance());
        int tlsPort = offer.getTls() ? address.getPort() : NONE;
        port = engines == null ? offer.getPort() : tlsPort;
      } catch (StatusRuntimeException e) {
        if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
          port = NONE;
        }
      }
    }
    return port;
  }

  private @Nullable DataConnection connect(int dataPort) {
    Closeable opened = () -> {};
    try {
      SocketChannel socket = SocketChannel.open();
      opened = socket;
      socket
          .socket()
          .connect(new InetSocketAddress(address.getHostString(), dataPort), TIMEOUT_MILLIS);
      if (engines != null) {
        socket.write(ByteBuffer.wrap(new byte[] {DataConnectionHandshake.TLS_MARK}));
      }
      var connection =
          new DataConnection(socket, engines == null ? null : engines.get(), this::recycle);
      opened = connection;
      handshake.send(
          connection, DataConnection.StallPolicy.within(Duration.ofMillis(TIMEOUT_MILLIS)));
      return connection;
    } catch (IOException refused) {
      DataConnection.closeQuietly(opened);
      return null;
    }
  }

  @Override
  public void close() {
    closed = true;
    reset();
  }

  /**
   * Closes the idle connections and forgets the peer's port, because the peer may have restarted.
   */
  public void reset() {
    port = NOT_ASKED;
    notBeforeNanos = System.nanoTime();
    for (DataConnection pooled = idle.poll(); pooled != null; pooled = idle.poll()) {
      pooled.close();
    }
  }
}
