package sandstore.node.chunk;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.zip.CRC32C;
import sandstore.node.disk.Disk;
import sandstore.node.disk.DiskFile;
import sandstore.proto.DataFrame;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.checksum.Crc32c;

/**
 * An open chunk. {@link #read} checks each block that it reads; {@link #send} checks nothing. The
 * reader stays valid when the chunk is moved to the trash. Not thread-safe.
 */
public final class ChunkReader implements Closeable {
  private final ChunkStore store;
  private final StoredChunk chunk;
  private final Path path;
  private final DiskFile file;
  private final ChunkHeader header;

  private ChunkReader(
      ChunkStore store, StoredChunk chunk, Path path, DiskFile file, ChunkHeader header) {
    this.store = store;
    this.chunk = chunk;
    this.path = path;
    this.file = file;
    this.header = header;
  }

  /**
   * Opens the file and checks its header.
   *
   * @throws DefiniteFailure {@code CHUNK_CORRUPT}
   * @throws IOException when the file cannot be opened or read
   */
  static ChunkReader open(ChunkStore store, StoredChunk chunk, Path path) throws IOException {
    DiskFile file = store.files.disk.open(path, Disk.Mode.READ);
    boolean opened = false;
    try (DirectBuffers.Loan loan = store.directBuffers.borrow()) {
      ByteBuffer start = loan.buffer().limit(ChunkHeader.dataStart(chunk.length()));
      readFully(file, start, 0);
      long expected = ChunkHeader.dataStart(chunk.length()) + chunk.length();
      if (file.size() != expected) {
        throw new CorruptChunkException("the file has " + file.size() + " bytes, not " + expected);
      }
      ChunkHeader header = ChunkHeader.decode(start.flip(), chunk.key(), chunk.length());
      chunk.learnCrc(header.crc32c());
      opened = true;
      return new ChunkReader(store, chunk, path, file, header);
    } catch (CorruptChunkException e) {
      throw store.damaged(chunk, e.reason());
    } finally {
      if (!opened) {
        file.close();
      }
    }
  }

  /** Bytes. */
  public long length() {
    return header.length();
  }

  /** The checksum of the whole chunk, as its header has it. */
  public int crc32c() {
    return header.crc32c();
  }

  /**
   * Checks that the block checksums join to the given one. Then each block that passes its own
   * checksum belongs to that chunk. Checks nothing if {@link ChunkStore#skipChecksums} is on.
   *
   * @throws DefiniteFailure {@code CHUNK_CORRUPT}. The replica stays, because the caller may be
   *     wrong
   */
  public void requireChecksum(int expected) {
    if (crc32c(0, length()).orElse(expected) != expected) {
      throw new DefiniteFailure(
          Failure.Code.CHUNK_CORRUPT, "its bytes are not those that the manifest lists");
    }
  }

  /**
   * Reads the bytes from {@code offset} on.
   *
   * @param offset 0 to {@link #length}, exclusive
   * @param atMost at least 1; the frame has 1 to {@code atMost} bytes, and never more than 1 MiB
   * @throws DefiniteFailure {@code CHUNK_CORRUPT} before any byte of a damaged block is returned,
   *     unless {@link ChunkStore#skipChecksums} is on; {@code BAD_REQUEST}; {@code DISK_FAILED}
   */
  public DataFrame read(long offset, long atMost) {
    try (DirectBuffers.Loan loan = store.directBuffers.borrow()) {
      ByteBuffer bytes = read(loan.buffer(), offset, atMost);
      return DataFrame.newBuilder()
          .setOffset(offset)
          .setCrc32C(crc32c(bytes, offset))
          .setData(ByteString.copyFrom(bytes))
          .build();
    }
  }

  /**
   * Reads into the caller's buffer.
   *
   * @param to cleared; its capacity is a multiple of 64 KiB. Whole blocks are read into it
   * @return a slice with the requested bytes: at least 1, at most {@code atMost}
   */
  public ByteBuffer read(ByteBuffer to, long offset, long atMost) {
    if (offset < 0 || offset >= length() || atMost < 1) {
      throw new DefiniteFailure(
          Failure.Code.BAD_REQUEST, "no bytes at " + offset + " in a chunk of " + length());
    }
    long first = offset - offset % ChunkHeader.BLOCK_BYTES;
    long end = Math.min(Math.min(offset + atMost, first + to.capacity()), length());
    readBlocks(to, first, end, !store.skipsChecksums());
    return to.slice((int) (offset - first), (int) (end - offset));
  }

  /**
   * The checksum of bytes that {@link #read} returned.
   *
   * @param offset position of the first byte in the chunk
   */
  public int crc32c(ByteBuffer bytes, long offset) {
    return crc32c(offset, offset + bytes.remaining()).orElseGet(() -> Crc32c.of(bytes));
  }

  /**
   * The checksum of a range, computed from the block checksums in the header, without reading the
   * bytes. Empty if the range is not made of whole blocks, or {@link ChunkStore#skipChecksums} is
   * on.
   */
  public OptionalInt crc32c(long offset, long end) {
    boolean wholeBlocks =
        offset % ChunkHeader.BLOCK_BYTES == 0
            && (end % ChunkHeader.BLOCK_BYTES == 0 || end == length());
    if (!wholeBlocks || store.skipsChecksums()) {
      return OptionalInt.empty();
    }
    int all = 0;
    for (long at = offset; at < end; at += ChunkHeader.BLOCK_BYTES) {
      int block = header.blocks()[(int) (at / ChunkHeader.BLOCK_BYTES)];
      all = Crc32c.join(all, block, (int) Math.min(ChunkHeader.BLOCK_BYTES, end - at));
    }
    return OptionalInt.of(all);
  }

  /**
   * Copies bytes from the disk to the channel without checking them. The receiver must compare them
   * with {@link #crc32c(long, long)}.
   *
   * @param offset position of the first byte in the chunk
   * @return how many bytes were sent; 0 if the channel accepts none now
   * @throws DefiniteFailure {@code DISK_FAILED}, {@code CHUNK_CORRUPT} when the file ends early
   * @throws IOException the channel is broken
   */
  public long send(long offset, long count, WritableByteChannel to) throws IOException {
    long at = header.dataStart() + offset;
    long sent;
    try {
      sent = file.send(at, count, to);
    } catch (IOException e) {
      requireReadable(at);
      throw e;
    }
    if (sent < 0) {
      throw store.damaged(chunk, "the file ends early");
    }
    return sent;
  }

  /** Reads the bytes again, to find out whether the disk failed or the channel. */
  private void requireReadable(long position) {
    try {
      int unused = file.read(ByteBuffer.allocate(ChunkHeader.BLOCK_BYTES), position);
    } catch (IOException e) {
      throw store.failures.failed(path, "read", e);
    }
  }

  /**
   * Reads the whole chunk and checks all its checksums.
   *
   * @throws DefiniteFailure {@code CHUNK_CORRUPT}, {@code DISK_FAILED}
   */
  void verify() {
    CRC32C whole = new CRC32C();
    try (DirectBuffers.Loan loan = store.directBuffers.borrow()) {
      for (long at = 0; at < length(); at += DirectBuffers.BYTES) {
        ByteBuffer bytes = loan.buffer().clear();
        readBlocks(bytes, at, Math.min(at + DirectBuffers.BYTES, length()), true);
        whole.update(bytes);
      }
    }
    if ((int) whole.getValue() != crc32c()) {
      throw store.damaged(chunk, "the checksum of the whole is wrong");
    }
  }

  /** Reads all blocks that overlap [first, end). {@code first} is the start of a block. */
  private void readBlocks(ByteBuffer to, long first, long end, boolean checked) {
    int firstBlock = (int) (first / ChunkHeader.BLOCK_BYTES);
    long roundedEnd = (long) ChunkHeader.blockCount(end) * ChunkHeader.BLOCK_BYTES;
    to.limit((int) (Math.min(roundedEnd, length()) - first));
    try {
      readFully(file, to, header.dataStart() + first);
      to.flip();
      if (checked) {
        check(to, firstBlock);
      }
    } catch (CorruptChunkException e) {
      throw store.damaged(chunk, e.reason());
    } catch (IOException e) {
      throw store.failures.failed(path, "read", e);
    }
  }

  private void check(ByteBuffer bytes, int firstBlock) throws CorruptChunkException {
    for (int at = 0, block = firstBlock; at < bytes.limit(); block++) {
      int n = Math.min(ChunkHeader.BLOCK_BYTES, bytes.limit() - at);
      if (Crc32c.of(bytes.slice(at, n)) != header.blocks()[block]) {
        throw new CorruptChunkException("the checksum of block " + block + " is wrong");
      }
      at += n;
    }
  }

  private static void readFully(DiskFile file, ByteBuffer to, long position)
      throws IOException, CorruptChunkException {
    if (!file.readFully(to, position)) {
      throw new CorruptChunkException("the file ends early");
    }
  }

  @Override
  public void close() {
    try {
      file.close();
    } catch (IOException e) {
      throw store.failures.failed(path, "close", e);
    }
  }
}
