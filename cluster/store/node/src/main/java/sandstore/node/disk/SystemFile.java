// SPDX-License-Identifier: Apache-2.0
package sandstore.node.disk;

import com.sun.nio.file.ExtendedOpenOption;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/** An open file of the operating system. */
final class SystemFile implements DiskFile {
  /**
   * The JDK copies a heap buffer through a direct one of the same size, and each thread keeps that.
   * A node has little direct memory, so one call moves no more than this.
   */
  private static final int MAX_CALL_BYTES = 4 << 20;

  private final Path path;
  private final FileChannel channel;

  /** The same file, opened for direct I/O. */
  private volatile @Nullable FileChannel direct;

  SystemFile(Path path, FileChannel channel) {
    this(path, channel, null);
  }

  /**
   * @param direct takes the aligned writes; null until {@link #bypassCache} opens it
   */
  SystemFile(Path path, FileChannel channel, @Nullable FileChannel direct) {
    this.path = path;
    this.channel = channel;
    this.direct = direct;
  }

  @Override
  public boolean bypassCache() {
    try {
      if (direct == null) {
        direct = FileChannel.open(path, StandardOpenOption.WRITE, ExtendedOpenOption.DIRECT);
      }
      return true;
    } catch (IOException | UnsupportedOperationException e) {
      return false; // this file system has no direct I/O
    }
  }

  @Override
  public int write(ByteBuffer from, long position) throws IOException {
    FileChannel uncached = direct;
    if (uncached != null && isAligned(from, position)) {
      try {
        return uncached.write(from, position);
      } catch (IOException e) {
        // The file system may need larger blocks, so repeat the write through the page cache.
        // If the disk has failed, that write or the force reports it.
        direct = null;
        uncached.close();
      }
    }
    int limit = from.limit();
    try {
      return channel.write(shortened(from), position);
    } finally {
      from.limit(limit);
    }
  }

  private static ByteBuffer shortened(ByteBuffer bytes) {
    return bytes.limit(bytes.position() + Math.min(bytes.remaining(), MAX_CALL_BYTES));
  }

  private static boolean isAligned(ByteBuffer bytes, long position) {
    return bytes.isDirect()
        && bytes.alignmentOffset(bytes.position(), BLOCK_BYTES) == 0
        && bytes.remaining() % BLOCK_BYTES == 0
        && position % BLOCK_BYTES == 0;
  }

  @Override
  public int read(ByteBuffer to, long position) throws IOException {
    int limit = to.limit();
    try {
      return channel.read(shortened(to), position);
    } finally {
      to.limit(limit);
    }
  }

  @Override
  public long send(long position, long count, WritableByteChannel to) throws IOException {
    long n = channel.transferTo(position, count, to);
    return n == 0 && position >= channel.size() ? -1 : n;
  }

  @Override
  public long size() throws IOException {
    return channel.size();
  }

  @Override
  public void truncate(long size) throws IOException {
    channel.truncate(size);
  }

  /** Covers the direct writes too, and the file's metadata, because its length must be durable. */
  @Override
  public void force() throws IOException {
    channel.force(true);
  }

  @Override
  public void close() throws IOException {
    FileChannel uncached = direct;
    try (channel) {
      if (uncached != null) {
        uncached.close();
      }
    }
  }
}
