package sandstore.node.disk;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/** An open file. Positions are in bytes from its start. */
public interface DiskFile extends Closeable {
  /** The default {@link #send} copies at most this many bytes in one call. */
  int SEND_BYTES = 64 << 10;

  /** A direct write needs a buffer address, a length and a position that are multiples of this. */
  int BLOCK_BYTES = 4 << 10;

  /**
   * Lets later writes of whole, aligned blocks go to the device without a copy in the page cache.
   * They still need a {@link #force}. Call it before the file is renamed.
   *
   * @return false if the file system cannot do that; writes then work as before
   */
  default boolean bypassCache() {
    return false;
  }

  /** Writes at least one byte, perhaps not all. */
  int write(ByteBuffer from, long position) throws IOException;

  /** Reads at least one byte, perhaps not all; -1 at the end of the file. */
  int read(ByteBuffer to, long position) throws IOException;

  /**
   * Sends bytes to a channel, without a copy in this process if the system can do that.
   *
   * @param count at least 1
   * @return how many bytes were sent; 0 if the channel accepts none now; -1 at the end of the file
   * @throws IOException the disk or the channel failed; read the bytes to find out which
   */
  default long send(long position, long count, WritableByteChannel to) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(count, SEND_BYTES));
    int n = read(bytes, position);
    return n < 0 ? n : to.write(bytes.flip());
  }

  long size() throws IOException;

  void truncate(long size) throws IOException;

  /** Makes bytes and length durable. After a failed force, do not force this file again. */
  void force() throws IOException;

  /** Fills the buffer. Returns false if the file ends first. */
  default boolean readFully(ByteBuffer to, long position) throws IOException {
    long start = position - to.position();
    while (to.hasRemaining()) {
      if (read(to, start + to.position()) < 0) {
        return false;
      }
    }
    return true;
  }

  default void writeFully(ByteBuffer from, long position) throws IOException {
    long at = position;
    while (from.hasRemaining()) {
      at += write(from, at);
    }
  }

  /**
   * Reads from the start of the file. Each read is a disk access, so buffer the stream. Closing the
   * stream leaves the file open.
   */
  default InputStream input() {
    return new InputStream() {
      private long position;

      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
      }

      @Override
      public int read(byte[] to, int offset, int length) throws IOException {
        int n = DiskFile.this.read(ByteBuffer.wrap(to, offset, length), position);
        position += Math.max(0, n);
        return n;
      }
    };
  }

  /**
   * Writes from the start of the file. Each write is a disk access, so buffer the stream. Closing
   * the stream leaves the file open.
   */
  default OutputStream output() {
    return new OutputStream() {
      private long position;

      @Override
      public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
      }

      @Override
      public void write(byte[] from, int offset, int length) throws IOException {
        writeFully(ByteBuffer.wrap(from, offset, length), position);
        position += length;
      }
    };
  }
}
