// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.data;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * TLS on a non-blocking socket. The calling thread encrypts and decrypts, several records for each
 * system call. The first reads and writes perform the handshake. No method waits, and any thread
 * may close the socket.
 *
 * <p>It sends no closing alert. A receiver detects truncation anyway, because the gRPC call
 * announces every length.
 */
final class TlsSocket implements ByteChannel {
  /** Holds the largest record of TLS 1.3 (RFC 8446, section 5.2), encrypted or plain. */
  private static final int RECORD_BYTES = 17 << 10;

  private static final int BUFFER_BYTES = 128 << 10;
  private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

  private final SocketChannel socket;
  private final SSLEngine engine;
  private final PooledBuffer received = new PooledBuffer(BUFFER_BYTES);
  private final PooledBuffer unsent = new PooledBuffer(BUFFER_BYTES);

  /** The rest of a record that did not fit into the reader's buffer. */
  private final PooledBuffer unread = new PooledBuffer(RECORD_BYTES);

  private boolean established;
  private boolean closed;

  /**
   * Direct memory that is borrowed only while it is needed. Its content lies between position and
   * limit.
   */
  private static final class PooledBuffer {
    private final int capacity;
    private @Nullable ByteBuf loan;
    ByteBuffer bytes = NOTHING;

    PooledBuffer(int capacity) {
      this.capacity = capacity;
    }

    /** Returns the buffer, positioned after its content. The caller must flip it. */
    ByteBuffer forAppending() {
      if (loan == null) {
        loan = ByteBufAllocator.DEFAULT.directBuffer(capacity, capacity);
        bytes = loan.nioBuffer(0, capacity).flip();
      }
      return bytes.compact();
    }

    void release() {
      ReferenceCountUtil.release(loan);
      loan = null;
      bytes = NOTHING;
    }
  }

  /** This object now owns the socket and the engine. */
  TlsSocket(SocketChannel socket, SSLEngine engine) {
    this.socket = socket;
    this.engine = engine;
  }

  /** Has the peer's verified certificate after the handshake. */
  SSLSession session() {
    return engine.getSession();
  }

  /** Continues the handshake. Returns false if it must wait for the socket. */
  private boolean handshake() throws IOException {
    if (closed) {
      throw new ClosedChannelException();
    }
    if (!established && engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING) {
      engine.beginHandshake();
    }
    while (!established) {
      switch (engine.getHandshakeStatus()) {
        case NEED_TASK -> engine.getDelegatedTask().run();
        case NEED_WRAP -> encrypt(NOTHING);
        case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
          if (!flush() || !decryptAhead()) {
            return false;
          }
        }
        case FINISHED, NOT_HANDSHAKING -> established = true;
      }
    }
    return flush();
  }

  /** Returns the socket operation to wait for, after a read or a write has made no progress. */
  synchronized int blockedOn(int operation) {
    if (unsent.bytes.hasRemaining()) {
      return SelectionKey.OP_WRITE;
    }
    return established ? operation : SelectionKey.OP_READ;
  }

  /** Returns 0 if no whole record has arrived, and throws at the end of the stream. */
  @Override
  public synchronized int read(ByteBuffer to) throws IOException {
    int start = to.position();
    for (boolean more = handshake(); more && to.hasRemaining(); ) {
      ByteBuffer rest = unread.bytes;
      if (rest.hasRemaining()) {
        int count = Math.min(rest.remaining(), to.remaining());
        to.put(rest.slice(rest.position(), count));
        rest.position(rest.position() + count);
      } else {
        more = (to.isDirect() && to.remaining() >= RECORD_BYTES) ? decrypt(to) : decryptAhead();
      }
    }
    return to.position() - start;
  }

  private boolean decryptAhead() throws IOException {
    boolean progress = decrypt(unread.forAppending());
    unread.bytes.flip();
    return progress;
  }

  /** Decrypts one record, or reads from the socket. Returns false if it can do neither. */
  private boolean decrypt(ByteBuffer to) throws IOException {
    if (received.bytes.hasRemaining() && check(engine.unwrap(received.bytes, to))) {
      return true;
    }
    int count = socket.read(received.forAppending());
    received.bytes.flip();
    if (count < 0) {
      throw new ClosedChannelException();
    }
    return count > 0;
  }

  /**
   * Accepts bytes if all earlier ones are sent. After the last write, call {@link #flush} until it
   * succeeds.
   */
  @Override
  public synchronized int write(ByteBuffer from) throws IOException {
    int start = from.position();
    if (handshake()) {
      encrypt(from);
    }
    return from.position() - start;
  }

  private void encrypt(ByteBuffer from) throws IOException {
    ByteBuffer records = unsent.forAppending();
    int consumed;
    do {
      SSLEngineResult result = engine.wrap(from, records);
      consumed = check(result) ? result.bytesConsumed() : 0;
    } while (consumed > 0 && from.hasRemaining() && records.remaining() >= RECORD_BYTES);
    records.flip();
  }

  /** Returns whether the kernel has taken all encrypted bytes. */
  synchronized boolean flush() throws IOException {
    if (unsent.bytes.hasRemaining()) {
      socket.write(unsent.bytes);
    }
    if (unsent.bytes.hasRemaining()) {
      return false;
    }
    unsent.release();
    return true;
  }

  /** Returns false if the engine needs the rest of a record. */
  private static boolean check(SSLEngineResult result) throws IOException {
    return switch (result.getStatus()) {
      case OK -> true;
      case BUFFER_UNDERFLOW -> false;
      case BUFFER_OVERFLOW -> throw new IOException("a TLS record is too large");
      case CLOSED -> throw new ClosedChannelException();
    };
  }

  /** Returns the empty buffers to their pool, so that an idle connection needs little memory. */
  synchronized void trim() {
    for (PooledBuffer buffer : List.of(received, unread)) {
      if (!buffer.bytes.hasRemaining()) {
        buffer.release();
      }
    }
  }

  @Override
  public boolean isOpen() {
    return socket.isOpen();
  }

  @Override
  public synchronized void close() throws IOException {
    if (!closed) {
      closed = true;
      List.of(received, unsent, unread).forEach(PooledBuffer::release);
      ReferenceCountUtil.release(engine);
      socket.close();
    }
  }
}
