package sandstore.wire.multiplex;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.grpc.netty.shaded.io.netty.channel.IoEventLoop;
import io.grpc.netty.shaded.io.netty.channel.IoRegistration;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoOps;
import io.grpc.netty.shaded.io.netty.channel.nio.NioSelectableChannelIoHandle;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.wire.data.DataConnection;
import sandstore.wire.transport.EventLoops;

/**
 * Carries messages on a plain TCP connection: four bytes of length, then the message. A network
 * thread reads. Any thread writes, without waiting and without a thread switch; Netty's own
 * channels would pass each write to the network thread.
 *
 * @param <T> the incoming messages
 */
final class MessageSocket<T> extends NioSelectableChannelIoHandle<SocketChannel> {
  private static final Logger LOG = LoggerFactory.getLogger(MessageSocket.class);

  /** gRPC has the same limit. A longer message breaks the connection. */
  static final int MAX_MESSAGE_BYTES = 4 << 20;

  /** With up to this many open calls, a caller sends its message itself. */
  private static final int FEW_CALLS = 2;

  private static final int FIRST_BUFFER_BYTES = 4 << 10;

  /** The JDK keeps a direct buffer for each thread, as large as its largest read or write. */
  private static final int SLICE_BYTES = 64 << 10;

  private final SocketChannel socket;
  private final IoEventLoop loop = (IoEventLoop) EventLoops.SHARED.next();
  private final Parser<T> parser;
  private final Consumer<T> receiver;
  private final Runnable onBreak;

  // Used only by the network thread.
  private ByteBuffer input = ByteBuffer.allocate(FIRST_BUFFER_BYTES);
  private @Nullable IoRegistration registration;

  /** The messages for which the kernel had no room. Guarded by this. */
  private final Queue<ByteBuffer> backlog = new ArrayDeque<>();

  private volatile int backlogBytes;

  /**
   * @param socket connected and not blocking; this object now owns it
   * @param receiver gets each message on the network thread
   * @param onBreak runs at most once, on the network thread, if the connection ends before {@link
   *     #close(Runnable)}
   */
  MessageSocket(SocketChannel socket, Parser<T> parser, Consumer<T> receiver, Runnable onBreak) {
    super(socket);
    this.socket = socket;
    this.parser = parser;
    this.receiver = receiver;
    this.onBreak = onBreak;
  }

  /** Starts to read. */
  void start() {
    loop.execute(() -> {
      registration = loop.register(this).getNow(); // completes at once on this thread
      if (registration == null) {
        fail();
      } else {
        updateInterest();
      }
    });
  }

  /**
   * Whether the calling thread should send a message itself. With many open calls, the network
   * thread sends their messages in batches. It also batches its own messages.
   *
   * @param openCalls the calls without a reply, including the call of this message
   */
  boolean prefersDirectSend(int openCalls) {
    return openCalls <= FEW_CALLS && !loop.inEventLoop();
  }

  /** Returns the bytes that wait for room in the kernel. */
  int backlogBytes() {
    return backlogBytes;
  }

  /** Sends the message after all earlier ones. On a broken connection, the message is lost. */
  synchronized void send(MessageLite message) {
    try {
      ByteBuffer frame = frame(message);
      if (backlog.isEmpty() && write(frame)) {
        return;
      }
      backlog.add(frame);
      backlogBytes += frame.capacity();
      if (backlog.size() == 1) {
        loop.execute(this::updateInterest);
      }
    } catch (IOException broken) {
      loop.execute(() -> closeAfterReading(onBreak));
    }
  }

  private static ByteBuffer frame(MessageLite message) throws IOException {
    int size = message.getSerializedSize();
    ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + size).putInt(0, size);
    message.writeTo(CodedOutputStream.newInstance(frame.array(), Integer.BYTES, size));
    return frame;
  }

  /** Returns false if the kernel has no room for the rest of the frame. */
  private boolean write(ByteBuffer frame) throws IOException {
    while (frame.position() < frame.capacity()) {
      socket.write(nextSlice(frame));
      if (frame.hasRemaining()) {
        return false;
      }
    }
    return true;
  }

  private static ByteBuffer nextSlice(ByteBuffer buffer) {
    return buffer.limit(Math.min(buffer.capacity(), buffer.position() + SLICE_BYTES));
  }

  private synchronized void updateInterest() {
    if (registration != null && socket.isOpen()) {
      registration.submit(backlog.isEmpty() ? NioIoOps.READ : NioIoOps.READ_AND_WRITE);
    }
  }

  @Override
  protected void handle(SocketChannel ready, SelectionKey key) {
    try {
      if (key.isReadable()) {
        read();
      }
      if (key.isWritable()) {
        writeBacklog();
      }
    } catch (IOException ended) {
      fail();
    } catch (RuntimeException e) {
      LOG.error("failed to handle a message", e);
      fail();
    }
  }

  private synchronized void writeBacklog() throws IOException {
    while (!backlog.isEmpty() && write(backlog.element())) {
      backlogBytes -= backlog.remove().capacity();
    }
    updateInterest();
  }

  /** Reads once, and delivers the complete messages. Returns false if nothing had arrived. */
  private boolean read() throws IOException {
    int count = socket.read(nextSlice(input));
    if (count < 0) {
      throw new EOFException();
    }
    input.flip();
    int needed = nextFrameBytes();
    while (input.remaining() >= needed) {
      int start = input.position();
      input.position(start + needed);
      receiver.accept(
          parser.parseFrom(input.array(), start + Integer.BYTES, needed - Integer.BYTES));
      needed = nextFrameBytes();
    }
    keepRest(needed);
    return count > 0;
  }

  /** Returns the size of the next frame, or of its length field while that is incomplete. */
  private int nextFrameBytes() throws IOException {
    int size = input.remaining() < Integer.BYTES ? 0 : input.getInt(input.position());
    if (size < 0 || size > MAX_MESSAGE_BYTES) {
      throw new IOException("a message of " + size + " bytes");
    }
    return Integer.BYTES + size;
  }

  /** Makes room for the frame that has begun. A buffer above one slice serves only one frame. */
  private void keepRest(int needed) {
    if (needed > input.capacity()
        || (needed < input.capacity() && input.capacity() > SLICE_BYTES)) {
      input = ByteBuffer.allocate(Math.max(needed, FIRST_BUFFER_BYTES)).put(input);
    } else if (input.position() > 0) {
      input.compact();
    } else {
      input.position(input.limit());
    }
  }

  /** Delivers the messages that have arrived, closes the connection, and then runs the task. */
  void close(Runnable then) {
    loop.execute(() -> {
      try {
        closeAfterReading(() -> {});
      } finally {
        then.run();
      }
    });
  }

  private void closeAfterReading(Runnable ifOpen) {
    if (!socket.isOpen()) {
      return;
    }
    try {
      boolean more = true;
      while (more) {
        more = read();
      }
    } catch (IOException ended) {
      // Nothing more will arrive.
    } finally {
      release();
      ifOpen.run();
    }
  }

  private void fail() {
    if (socket.isOpen()) {
      release();
      onBreak.run();
    }
  }

  private synchronized void release() {
    if (registration != null) {
      registration.cancel();
    }
    DataConnection.closeQuietly(socket);
    backlog.clear();
    backlogBytes = 0;
  }
}
