package sandstore.wire.data;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.WritableByteChannel;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A plain TCP connection that carries chunk bytes. A gRPC call controls it: a {@code DataFrame}
 * without data announces how many bytes follow here. The receiver reads only announced bytes, so a
 * link rule that stops the announcement also stops the bytes.
 *
 * <p>It serves one call at a time. If a call leaves announced bytes unread, the start of the next
 * call is unknown, and the connection is closed.
 *
 * <p><b>Why.</b> gRPC copies a byte several times between socket and file, and does HTTP/2
 * accounting for every 16 KiB. Here the kernel copies it into a direct buffer and out again. {@code
 * bench puts} reports the processor time per GB.
 */
public final class DataConnection implements Closeable {
  /** How often a stalled transfer checks whether to keep waiting. */
  private static final long POLL_MILLIS = 10;

  private static final int SLICE_BYTES = 128 << 10;

  private final SocketChannel socket;
  private final String peer;
  private final long id;
  private final Consumer<DataConnection> pool;
  private @Nullable Selector selector;

  /**
   * @param socket a connected socket, which this object now owns
   * @param peer the name of the other end
   * @param id the id that the server assigned
   * @param pool takes the connection back after a call
   */
  public DataConnection(SocketChannel socket, String peer, long id, Consumer<DataConnection> pool)
      throws IOException {
    this.pool = pool;
    this.socket = socket;
    this.peer = peer;
    this.id = id;
    socket.configureBlocking(false);
  }

  /** Decides whether a stalled transfer keeps waiting. */
  public interface StallPolicy {
    /**
     * Returns false to abort the transfer. May throw an exception that gives the reason.
     *
     * @param idleNanos the time since the last byte moved
     */
    boolean keepWaiting(long idleNanos);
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
    Source step = (done, left, channel) -> socket.read(to);
    return transfer(step, to.remaining(), SelectionKey.OP_READ, policy);
  }

  /**
   * Sends the rest of the buffer.
   *
   * @return false if the policy aborted the transfer
   * @throws IOException if the connection is broken
   */
  public boolean write(ByteBuffer from, StallPolicy policy) throws IOException {
    Source step = (done, left, to) -> from.isDirect() ? to.write(from) : writeSlice(from);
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
    return transfer(source, length, SelectionKey.OP_WRITE, policy);
  }

  /** Repeats a read or a write. A negative result of a step means end of stream. */
  private boolean transfer(Source step, long length, int operation, StallPolicy policy)
      throws IOException {
    long last = System.nanoTime();
    for (long done = 0; done < length; ) {
      long n = step.send(done, length - done, socket);
      if (n < 0) {
        throw new ClosedChannelException();
      }
      if (n > 0) {
        done += n;
        last = System.nanoTime();
      } else if (!policy.keepWaiting(System.nanoTime() - last)) {
        return false;
      } else {
        await(operation);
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
      return socket.read(ByteBuffer.allocate(1)) == 0;
    } catch (IOException broken) {
      return false;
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
      socket.close();
    } catch (IOException alreadyBroken) {
      // The connection is unusable either way.
    }
  }
}
