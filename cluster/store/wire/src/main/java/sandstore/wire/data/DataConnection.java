package sandstore.wire.data;

import com.google.common.base.Preconditions;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.WritableByteChannel;
import java.time.Duration;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.clock.RealTime;

/**
 * A TCP connection that carries chunk bytes, with mutual TLS if the cluster uses TLS. A gRPC call
 * controls it: a {@code DataFrame} without data announces how many bytes follow here. The receiver
 * reads only announced bytes, so a link rule that stops the announcement also stops the bytes.
 *
 * <p>It serves one call at a time. If a call leaves announced bytes unread, the start of the next
 * call is unknown, and the connection is closed.
 *
 * <p><b>Why.</b> gRPC copies a byte several times between socket and file, and does HTTP/2
 * accounting for every 16 KiB. Here the kernel copies it into a direct buffer and out again. {@code
 * bench puts} reports the processor time per GB.
 */
@RealTime("handshakes and idle sockets; a StallPolicy brings the clock of a transfer")
public final class DataConnection implements Closeable {
  /** How often a stalled transfer checks whether to keep waiting. */
  private static final long POLL_MILLIS = 10;

  private static final int SLICE_BYTES = 128 << 10;

  private final SocketChannel socket;
  private final @Nullable TlsSocket tls;
  private final ByteChannel channel;
  private String peer = "";
  private long id;
  private volatile long idleSinceNanos = System.nanoTime();
  private final Consumer<DataConnection> pool;
  private @Nullable Selector selector;

  /**
   * Creates a connection whose {@link DataConnectionHandshake} is still to come.
   *
   * @param socket a connected socket, which this object now owns
   * @param engine null for a plain connection
   * @param pool takes the connection back after a call
   */
  public DataConnection(
      SocketChannel socket, @Nullable SSLEngine engine, Consumer<DataConnection> pool)
      throws IOException {
    this.pool = pool;
    this.socket = socket;
    this.tls = engine == null ? null : new TlsSocket(socket, engine);
    this.channel = tls == null ? socket : tls;
    socket.configureBlocking(false);
    socket.socket().setTcpNoDelay(true);
  }

  /**
   * Records the result of the handshake: the name of the other end, and the id that the server
   * assigned.
   */
  public void identify(String peerName, long assignedId) {
    peer = peerName;
    id = assignedId;
  }

  /** Returns null for a plain connection. */
  public @Nullable SSLSession tlsSession() {
    return tls == null ? null : tls.session();
  }

  /**
   * Whether the kernel can send a file directly. Under TLS, write buffers instead of a {@link
   * Source}.
   */
  public boolean isZeroCopy() {
    return tls == null;
  }

  /** Decides whether a stalled transfer keeps waiting. */
  public interface StallPolicy {
    /**
     * Returns false to abort the transfer. May throw an exception that gives the reason.
     *
     * @param idleNanos the time since the last byte moved
     */
    boolean keepWaiting(long idleNanos);

    /** The clock that measures the idle time. */
    default ClusterClock clock() {
      return ClusterClock.REAL;
    }

    /** Returns a policy whose idle time is cluster time. */
    static StallPolicy on(ClusterClock clock, StallPolicy policy) {
      return new StallPolicy() {
        @Override
        public boolean keepWaiting(long idleNanos) {
          return policy.keepWaiting(idleNanos);
        }

        @Override
        public ClusterClock clock() {
          return clock;
        }
      };
    }

    /**
     * Returns a policy that waits until this time from now has passed, or the thread is
     * interrupted.
     */
    static StallPolicy within(Duration limit) {
      long end = System.nanoTime() + limit.toNanos();
      return idle -> System.nanoTime() - end < 0 && !Thread.currentThread().isInterrupted();
    }
  }

  /** Returns the id that the server assigned; never 0. */
  public long id() {
    return id;
  }

  public String peer() {
    return peer;
  }

  /**
   * Fills the rest of the buffer.
   *
   * @return false if the policy aborted the transfer
   * @throws IOException if the connection is broken
   */
  public boolean read(ByteBuffer to, StallPolicy policy) throws IOException {
    Source step = (done, left, unused) -> channel.read(to);
    return transfer(step, to.remaining(), SelectionKey.OP_READ, policy);
  }

  /**
   * Sends the rest of the buffer.
   *
   * @return false if the policy aborted the transfer
   * @throws IOException if the connection is broken
   */
  public boolean write(ByteBuffer from, StallPolicy policy) throws IOException {
    Source step =
        (done, left, to) -> from.isDirect() || tls != null ? to.write(from) : writeSlice(from);
    return write(step, from.remaining(), policy);
  }

  /** The JDK copies a heap buffer before it writes. A slice fits into the processor's cache. */
  private int writeSlice(ByteBuffer from) throws IOException {
    int limit = from.limit();
    from.limit(Math.min(limit, from.position() + SLICE_BYTES));
    try {
      return socket.write(from);
    } finally {
      from.limit(limit);
    }
  }

  /** Writes its bytes directly to a channel, for example from a file. */
  public interface Source {
    /**
     * @param done the bytes sent so far
     * @param left the bytes still to send
     * @return the bytes sent by this call; 0 if the channel is full
     * @throws IOException if the channel is broken
     */
    long send(long done, long left, WritableByteChannel to) throws IOException;
  }

  /**
   * Sends {@code length} bytes of the source.
   *
   * @return false if the policy aborted the transfer
   * @throws IOException if the connection is broken
   */
  public boolean write(Source source, long length, StallPolicy policy) throws IOException {
    TlsSocket secure = tls;
    return transfer(source, length, SelectionKey.OP_WRITE, policy)
        && (secure == null
            || transfer(
                (done, left, to) -> secure.flush() ? 1 : 0, 1, SelectionKey.OP_WRITE, policy));
  }

  /** Repeats a read or a write. A negative result of a step means end of stream. */
  private boolean transfer(Source step, long length, int operation, StallPolicy policy)
      throws IOException {
    long last = policy.clock().nanos();
    for (long done = 0; done < length; ) {
      long n = step.send(done, length - done, channel);
      if (n < 0) {
        throw new ClosedChannelException();
      }
      if (n > 0) {
        done += n;
        last = policy.clock().nanos();
      } else if (!policy.keepWaiting(policy.clock().nanos() - last)) {
        return false;
      } else {
        await(tls == null ? operation : tls.blockedOn(operation));
      }
    }
    return true;
  }

  private void await(int operation) throws IOException {
    Selector s = selector;
    if (s == null) {
      s = Selector.open();
      selector = s;
      socket.register(s, operation);
    }
    SelectionKey key = socket.keyFor(s);
    if (key == null) {
      throw new ClosedChannelException();
    }
    if (key.interestOps() != operation) {
      key.interestOps(operation);
    }
    s.select(k -> {}, POLL_MILLIS);
  }

  /** Checks an idle connection: it is open, and no unannounced bytes have arrived. */
  public boolean isReusable() {
    try {
      return channel.read(ByteBuffer.allocate(1)) == 0;
    } catch (IOException broken) {
      return false;
    } finally {
      trim();
    }
  }

  /** Whether the last call ended more than this time ago. */
  public boolean hasBeenIdleFor(Duration time) {
    return System.nanoTime() - idleSinceNanos > time.toNanos();
  }

  private void trim() {
    if (tls != null) {
      tls.trim();
    }
  }

  /**
   * Ends the use of the connection by one call.
   *
   * @param clean true if all announced bytes were read, so that another call may use it. False
   *     closes it
   */
  public void release(boolean clean) {
    if (clean) {
      trim();
      idleSinceNanos = System.nanoTime();
      pool.accept(this);
    } else {
      close();
    }
  }

  /**
   * Gives the socket to a new owner, who must close it. It is not blocking. This object must not be
   * used again.
   */
  public SocketChannel detach() {
    Preconditions.checkState(tls == null, "an encrypted connection cannot be detached");
    if (selector != null) {
      closeQuietly(selector);
    }
    return socket;
  }

  public static void closeQuietly(Closeable connection) {
    try {
      connection.close();
    } catch (IOException gone) {
      // The connection is unusable either way.
    }
  }

  @Override
  public void close() {
    try (Selector s = selector) {
      channel.close();
    } catch (IOException alreadyBroken) {
      // The connection is unusable either way.
    }
  }
}
