package sandstore.node.chunk;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import sandstore.node.disk.Disk;
import sandstore.node.disk.DiskFile;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.chunk.ChunkKey;

/**
 * Writes one chunk. Accepts its bytes in order, and {@link #finish} makes them durable. After a
 * failure, or if it is closed before {@link #finish}, it deletes what it has written. Not
 * thread-safe.
 */
public final class ChunkWriter implements Closeable {
  private final ChunkStore store;
  private final ChunkKey key;
  private final long length;
  private final BlockChecksums checksums;
  private final @Nullable OpenFile target;
  private long written;
  private boolean closed;
  private boolean uncached;

  private record OpenFile(Path path, DiskFile file) {}

  /** A durable chunk. */
  public record Stored(ChunkKey key, long length, int crc32c) {}

  /**
   * @param path null if the chunk is already stored: then the writer only compares checksums
   */
  ChunkWriter(ChunkStore store, ChunkKey key, long length, @Nullable Path path) throws IOException {
    this.store = store;
    this.key = key;
    this.length = length;
    this.checksums = new BlockChecksums(length);
    this.target =
        path == null ? null : new OpenFile(path, store.files.disk.open(path, Disk.Mode.CREATE));
  }

  /**
   * Keeps a large chunk out of the page cache, if the file system allows it. That saves a copy and
   * the memory, but the first read needs the device.
   */
  public void bypassCache() {
    uncached = target != null && length >= DirectBuffers.BYTES && target.file().bypassCache();
  }

  /** Bytes accepted so far. */
  public long position() {
    return checksums.length();
  }

  /** The checksum of the bytes accepted so far. */
  public int crc32c() {
    return checksums.chunkChecksum();
  }

  /**
   * Accepts and writes a frame.
   *
   * @param offset must be {@link #position}
   * @param data at most 1 MiB; its position does not change
   * @param crc32c checksum of data; nothing is written if it is wrong
   * @throws DefiniteFailure and the writer is closed
   */
  public void write(long offset, ByteBuffer data, int crc32c) {
    if (!verifyAndAdd(offset, data, crc32c)) {
      throw new DefiniteFailure(
          Failure.Code.CHUNK_CORRUPT, "a frame of " + key + " was damaged on its way");
    }
    writeAccepted(data);
  }

  /**
   * Checks a frame, as the first half of {@link #write}.
   *
   * @return false if the checksum is wrong, and the writer is closed; otherwise the caller must
   *     call {@link #writeAccepted}
   */
  public boolean verifyAndAdd(long offset, ByteBuffer data, int crc32c) {
    boolean sound = false;
    try {
      check(!closed, "the chunk is closed");
      check(offset == position(), "a frame is missing before offset " + offset);
      check(data.remaining() <= length - offset, "more bytes than were announced");
      check(
          data.isDirect() || data.remaining() <= DirectBuffers.BYTES, "a frame has at most 1 MiB");
      sound = checksums.add(data, crc32c);
    } finally {
      if (!sound) {
        close();
      }
    }
    return sound;
  }

  /**
   * Writes the accepted frames, as the second half of {@link #write}.
   *
   * @param data all bytes that were accepted since the last write; direct if more than 1 MiB
   * @throws DefiniteFailure and the writer is closed
   */
  public void writeAccepted(ByteBuffer data) {
    if (target == null) {
      return;
    }
    long offset = position() - data.remaining();
    try {
      if (data.isDirect()) {
        writeToDisk(target, data.duplicate(), offset);
        return;
      }
      try (DirectBuffers.Loan loan = store.directBuffers.borrow()) {
        writeToDisk(target, loan.buffer().put(data.duplicate()).flip(), offset);
      }
    } catch (DefiniteFailure e) {
      close();
      throw e;
    }
  }

  private void writeToDisk(OpenFile to, ByteBuffer bytes, long offset) {
    int n = bytes.remaining();
    try {
      to.file().writeFully(bytes, ChunkHeader.dataStart(length) + offset);
    } catch (IOException e) {
      throw store.failures.failed(to.path(), "write", e);
    }
    store.diskSpace.release(n);
    written += n;
  }

  /** Whether {@link #send} finds the accepted bytes in the page cache. */
  public boolean canSend() {
    return target != null && !closed && !uncached;
  }

  /**
   * Copies written bytes from the disk to the channel.
   *
   * @return how many bytes were sent; 0 if the channel accepts none now
   * @throws IOException the disk or the channel failed
   */
  public long send(long offset, long count, WritableByteChannel to) throws IOException {
    if (target == null) {
      throw new IllegalStateException("nothing is written");
    }
    long sent = target.file().send(ChunkHeader.dataStart(length) + offset, count, to);
    if (sent < 0) {
      throw new EOFException("the chunk's file is shorter than what was written");
    }
    return sent;
  }

  /**
   * Makes the chunk durable under its final name.
   *
   * @throws DefiniteFailure this node does not have the chunk
   */
  public Stored finish() {
    finishAll(List.of(this));
    return new Stored(key, length, checksums.chunkChecksum());
  }

  /**
   * Makes several chunks of one store durable, with one force of their folder.
   *
   * @throws DefiniteFailure at least one chunk is not stored, and all writers are closed
   */
  public static void finishAll(List<ChunkWriter> writers) {
    try {
      Map<Path, StoredChunk> forced = new LinkedHashMap<>();
      writers.forEach(writer -> writer.prepare(forced));
      if (!forced.isEmpty()) {
        writers.get(0).store.place(forced);
      }
    } catch (DefiniteFailure e) {
      writers.forEach(ChunkWriter::close);
      throw e;
    }
    for (ChunkWriter writer : writers) {
      writer.closed = true;
      writer.releaseSpace();
      writer.store.finished(writer.key);
    }
  }

  /** Forces the temporary file and adds it to the map, unless the chunk is already stored. */
  private void prepare(Map<Path, StoredChunk> forced) {
    check(!closed, "the chunk is closed");
    store.failures.requireAcceptsChunks();
    check(position() == length, "only " + position() + " of " + length + " bytes came");
    if (target == null) {
      store.compare(key, length, checksums.chunkChecksum());
    } else {
      store.writeQueue.awaitTurn();
      force(target);
      forced.put(target.path(), new StoredChunk(key, length).learnCrc(checksums.chunkChecksum()));
    }
  }

  private void force(OpenFile to) {
    ChunkHeader header =
        new ChunkHeader(key, length, checksums.chunkChecksum(), checksums.blocks());
    try (DirectBuffers.Loan loan = store.directBuffers.borrow()) {
      header.encode(loan.buffer());
      to.file().writeFully(loan.buffer(), 0);
    } catch (IOException e) {
      throw store.failures.failed(to.path(), "write", e);
    }
    try {
      to.file().force();
    } catch (IOException e) {
      throw store.failures.forceFailed(to.path(), e);
    }
    try {
      to.file().close();
    } catch (IOException e) {
      throw store.failures.failed(to.path(), "close", e);
    }
  }

  /** Ends the reservation of the header, and of bytes that were not written. */
  private void releaseSpace() {
    if (target != null) {
      store.diskSpace.release(length + ChunkHeader.dataStart(length) - written);
    }
  }

  /** Deletes what was written. Does nothing after {@link #finish}. */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    releaseSpace();
    if (target == null) {
      store.finished(key);
      return;
    }
    try {
      try {
        target.file().close();
      } finally {
        store.abandoned.delete(target.path());
      }
    } catch (IOException e) {
      var unused = store.failures.report(target.path(), "delete", e);
    } finally {
      store.finished(key);
    }
  }

  private static void check(boolean ok, String otherwise) {
    if (!ok) {
      throw new DefiniteFailure(Failure.Code.BAD_REQUEST, otherwise);
    }
  }
}
