// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.file;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Cuts a stream into blocks, and keeps the hash and the length of each. Not thread-safe.
 *
 * <p>A cut by content falls where a rolling hash of the last 64 bytes is small. So an inserted byte
 * moves the later cuts with it. The hash is Gear; see Xia et al., "FastCDC", USENIX ATC 2016.
 */
final class BlockCutter {
  private static final long[] GEAR = new Random(1).longs(256).toArray();

  private final int size;
  private final boolean byContent;
  private final List<Block> blocks = new ArrayList<>();
  private Hasher hasher = Hashing.murmur3_128().newHasher();
  private long rolling;
  private int length;

  /** A hash of 64 bits is enough for a figure. A store would need a stronger one. */
  private record Block(long hash, int length) {}

  /**
   * By content, a block has this size on average: at least a quarter of it, and at most four times
   * as much.
   */
  BlockCutter(int size, boolean byContent) {
    this.size = size;
    this.byContent = byContent;
  }

  void add(byte[] bytes, int offset, int count) {
    int end = offset + count;
    for (int at = offset; at < end; ) {
      int cut = byContent ? nextCut(bytes, at, end) : at + size - length;
      int taken = Math.min(cut, end) - at;
      hasher.putBytes(bytes, at, taken);
      length += taken;
      at += taken;
      if (cut <= end) {
        endBlock();
      }
    }
  }

  /** The position after the last byte of the block; above {@code end} if it goes on. */
  private int nextCut(byte[] bytes, int from, int end) {
    long threshold = Long.MAX_VALUE / (size - size / 4);
    for (int at = from; at < end; at++) {
      rolling = (rolling << 1) + GEAR[bytes[at] & 0xff];
      int soFar = length + at - from + 1;
      if ((soFar >= size / 4 && (rolling >>> 1) < threshold) || soFar >= 4 * size) {
        return at + 1;
      }
    }
    return end + 1;
  }

  private void endBlock() {
    if (length > 0) {
      blocks.add(new Block(hasher.hash().asLong(), length));
      hasher = Hashing.murmur3_128().newHasher();
      length = 0;
    }
  }

  /** Ends both streams, and returns the bytes of this one that are in blocks of the other. */
  long bytesAlsoIn(BlockCutter other) {
    endBlock();
    other.endBlock();
    Set<Block> known = new HashSet<>(other.blocks);
    return blocks.stream().filter(known::contains).mapToLong(Block::length).sum();
  }
}
