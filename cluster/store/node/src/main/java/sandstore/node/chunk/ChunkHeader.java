package sandstore.node.chunk;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import sandstore.wire.checksum.Crc32c;
import sandstore.wire.chunk.ChunkKey;

/**
 * The header of a chunk file.
 *
 * <pre>  magic (8) | format (4) | upload (8) | index (4) | attempt (4) | length (8)
 *   | crc of all bytes (4) | crc of each block (4 each) | crc of this header (4) | zeros to a page
 * </pre>
 *
 * <p>A whole chunk has format 1. A fragment has format 2, and its number in the first byte of the
 * attempt. So a fragment under another's name is found as damaged.
 *
 * @param length bytes of the chunk, 0 to {@link #MAX_LENGTH}
 * @param crc32c CRC-32C of all bytes
 * @param blocks CRC-32C of each block of {@link #BLOCK_BYTES}; the last block can be shorter
 */
record ChunkHeader(ChunkKey key, long length, int crc32c, int[] blocks) {
  static final int BLOCK_BYTES = 64 << 10;
  static final long MAX_LENGTH = 64L << 20;

  private static final long MAGIC = 0x53414e444348554eL; // "SANDCHUN"
  private static final int ATTEMPT_BITS = 24;
  private static final int FIXED_BYTES = 8 + 4 + 8 + 4 + 4 + 8 + 4 + 4;
  private static final int PAGE_BYTES = 4096;
  private static final byte[] PADDING = new byte[PAGE_BYTES];

  static int blockCount(long length) {
    return (int) ((length + BLOCK_BYTES - 1) / BLOCK_BYTES);
  }

  /** The position of the first data byte in the file of a chunk of this length. */
  static int dataStart(long length) {
    int bytes = FIXED_BYTES + Integer.BYTES * blockCount(length);
    return (bytes + PAGE_BYTES - 1) / PAGE_BYTES * PAGE_BYTES;
  }

  /** The bytes of the disk blocks that the file of such a chunk occupies, if a block has 4 KiB. */
  static long diskBytes(long length) {
    return dataStart(length) + (length + PAGE_BYTES - 1) / PAGE_BYTES * PAGE_BYTES;
  }

  /** The length of the chunk in a file of this size; -1 if no chunk has such a file. */
  static long lengthInFile(long fileSize) {
    for (int start = PAGE_BYTES; start <= dataStart(MAX_LENGTH); start += PAGE_BYTES) {
      long length = fileSize - start;
      if (length >= 0 && length <= MAX_LENGTH && dataStart(length) == start) {
        return length;
      }
    }
    return -1;
  }

  private static int format(ChunkKey key) {
    return key.fragment() == 0 ? 1 : 2;
  }

  int dataStart() {
    return dataStart(length);
  }

  /** Fills the buffer with the header, and flips it. */
  void encode(ByteBuffer to) {
    to.clear().limit(dataStart());
    to.putLong(MAGIC).putInt(format(key));
    to.putLong(Long.parseUnsignedLong(key.upload(), 16))
        .putInt(key.index())
        .putInt((key.fragment() << ATTEMPT_BITS) | key.attempt());
    to.putLong(length).putInt(crc32c);
    for (int crc : blocks) {
      to.putInt(crc);
    }
    to.putInt(Crc32c.of(to.duplicate().flip()));
    to.put(PADDING, 0, to.remaining());
    to.flip();
  }

  /**
   * @param from the first {@link #dataStart(long)} bytes of the file
   * @param expected the chunk that the file name says
   * @param expectedLength the length that follows from the file size
   */
  static ChunkHeader decode(ByteBuffer from, ChunkKey expected, long expectedLength)
      throws CorruptChunkException {
    int count = blockCount(expectedLength);
    int crcAt = FIXED_BYTES - Integer.BYTES + Integer.BYTES * count;
    if (from.remaining() < crcAt + Integer.BYTES || from.getLong(0) != MAGIC) {
      throw new CorruptChunkException("the file has no chunk header");
    }
    if (from.getInt(crcAt) != Crc32c.of(from.slice(0, crcAt))) {
      throw new CorruptChunkException("the header's checksum is wrong");
    }
    ByteBuffer fields = from.slice(8, crcAt - 8);
    int format = fields.getInt();
    if (format != format(expected)) {
      throw new CorruptChunkException(
          "the file has format " + format + ", not " + format(expected));
    }
    String id = HexFormat.of().toHexDigits(fields.getLong()) + "-" + fields.getInt();
    int attempt = fields.getInt();
    int fragment = attempt >>> ATTEMPT_BITS;
    id += "-" + (attempt & ((1 << ATTEMPT_BITS) - 1)) + (fragment == 0 ? "" : "." + fragment);
    if (!id.equals(expected.toString())) {
      throw new CorruptChunkException("the file is another chunk's: " + id);
    }
    long length = fields.getLong();
    if (length != expectedLength) {
      throw new CorruptChunkException(
          "the file has " + expectedLength + " bytes, and its header says " + length);
    }
    int crc32c = fields.getInt();
    int[] blocks = new int[count];
    fields.asIntBuffer().get(blocks);
    return new ChunkHeader(expected, length, crc32c, blocks);
  }
}
