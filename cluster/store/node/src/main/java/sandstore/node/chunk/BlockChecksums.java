package sandstore.node.chunk;

import java.nio.ByteBuffer;
import sandstore.wire.checksum.Crc32c;

/**
 * Computes the CRC-32C of each block of a chunk, and of the whole chunk, while its bytes arrive in
 * order. Not thread-safe.
 */
final class BlockChecksums {
  private final int[] blocks;
  private int chunkChecksum;
  private int block;
  private long length;

  /**
   * @param total length of the chunk in bytes
   */
  BlockChecksums(long total) {
    this.blocks = new int[ChunkHeader.blockCount(total)];
  }

  /**
   * Adds the remaining bytes of the buffer. Computes each checksum once, and does not move the
   * position.
   *
   * @param expected CRC-32C of these bytes
   * @return false if their checksum differs; then the chunk is damaged, and must not be continued
   */
  boolean add(ByteBuffer bytes, int expected) {
    int all = 0;
    for (int at = bytes.position(); at < bytes.limit(); ) {
      int inBlock = (int) (length % ChunkHeader.BLOCK_BYTES);
      int n = Math.min(ChunkHeader.BLOCK_BYTES - inBlock, bytes.limit() - at);
      int piece = Crc32c.of(bytes.slice(at, n));
      all = Crc32c.join(all, piece, n);
      block = inBlock == 0 ? piece : Crc32c.join(block, piece, n);
      blocks[(int) (length / ChunkHeader.BLOCK_BYTES)] = block;
      length += n;
      at += n;
    }
    chunkChecksum = Crc32c.join(chunkChecksum, all, bytes.remaining());
    return all == expected;
  }

  long length() {
    return length;
  }

  int chunkChecksum() {
    return chunkChecksum;
  }

  /** One checksum for each block. The last one covers the bytes that have arrived. */
  int[] blocks() {
    return blocks.clone();
  }
}
