package sandstore.node.chunk;

import sandstore.wire.chunk.ChunkKey;

/**
 * A chunk file under its final name. Two objects are equal only if they are the same object: a
 * chunk that went to quarantine and was written again is a different one.
 */
final class StoredChunk {
  private static final long UNREAD = -1;

  private final ChunkKey key;
  private final long length;
  private volatile long crc32c = UNREAD;

  /**
   * @param length follows from the size of the file
   */
  StoredChunk(ChunkKey key, long length) {
    this.key = key;
    this.length = length;
  }

  ChunkKey key() {
    return key;
  }

  long length() {
    return length;
  }

  /** Whether this process has read or written the chunk's header. */
  boolean knowsCrc() {
    return crc32c != UNREAD;
  }

  int crc32c() {
    return (int) crc32c;
  }

  StoredChunk learnCrc(int crc) {
    crc32c = Integer.toUnsignedLong(crc);
    return this;
  }
}
