// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.erasure;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.stream.IntStream;
import sandstore.wire.chunk.Redundancy;

/**
 * Computes fragments from k others. That is encoding if the sources are the data, and decoding
 * otherwise. Fragments count from 1. Not thread-safe.
 */
public final class ErasureCoder {
  /** The blocks of all sources fit into the processor's cache together. */
  private static final int BLOCK_LONGS = 512;

  private static final int BLOCK_BYTES = BLOCK_LONGS * Long.BYTES;

  /** For each target, the factor of each source. */
  private final int[][] factors;

  private final long[][] blocks;
  private final long[] sum = new long[BLOCK_LONGS];

  /**
   * @param sources k different fragments
   * @param targets the fragments to compute
   */
  public ErasureCoder(Redundancy code, List<Integer> sources, List<Integer> targets) {
    int k = code.data();
    if (sources.size() != k) {
      throw new IllegalArgumentException(k + " fragments are needed, not " + sources);
    }
    int[][] dataBySources =
        GaloisField.invert(sources.stream().map(f -> row(k, f)).toArray(int[][]::new));
    factors = new int[targets.size()][k];
    for (int t = 0; t < factors.length; t++) {
      int[] byData = row(k, targets.get(t));
      for (int i = 0; i < k; i++) {
        GaloisField.addTimes(factors[t], dataBySources[i], byData[i]);
      }
    }
    blocks = new long[k][BLOCK_LONGS];
  }

  /** Returns a coder that computes the parities from the data. */
  public static ErasureCoder encoder(Redundancy code) {
    return new ErasureCoder(
        code, range(1, code.data()), range(code.data() + 1, code.data() + code.parity()));
  }

  /** The fragments from the first to the last, inclusive. */
  public static List<Integer> range(int first, int last) {
    return IntStream.rangeClosed(first, last).boxed().toList();
  }

  /** The factor of each data fragment in this fragment. */
  private static int[] row(int k, int fragment) {
    int[] row = new int[k];
    for (int i = 0; i < k; i++) {
      row[i] =
          fragment > k ? GaloisField.power(2, i * (fragment - k - 1)) : i + 1 == fragment ? 1 : 0;
    }
    return row;
  }

  /**
   * Fills the targets. All buffers have the same number of remaining bytes, from the same offset in
   * their fragments. No position changes.
   */
  public void compute(List<ByteBuffer> sources, List<ByteBuffer> targets) {
    int length = sources.get(0).remaining();
    for (int at = 0; at < length && !targets.isEmpty(); at += BLOCK_BYTES) {
      int bytes = Math.min(BLOCK_BYTES, length - at);
      for (int s = 0; s < blocks.length; s++) {
        load(part(sources.get(s), at, bytes), blocks[s]);
      }
      for (int t = 0; t < factors.length; t++) {
        addUp(factors[t]);
        store(part(targets.get(t), at, bytes));
      }
    }
  }

  private static ByteBuffer part(ByteBuffer buffer, int at, int bytes) {
    return buffer.slice(buffer.position() + at, bytes).order(ByteOrder.nativeOrder());
  }

  private static ByteBuffer newBlock() {
    return ByteBuffer.allocate(BLOCK_BYTES).order(ByteOrder.nativeOrder());
  }

  private static void load(ByteBuffer from, long[] block) {
    (from.remaining() == BLOCK_BYTES ? from : newBlock().put(from).clear())
        .asLongBuffer()
        .get(block);
  }

  private void store(ByteBuffer to) {
    if (to.remaining() == BLOCK_BYTES) {
      to.asLongBuffer().put(sum);
    } else {
      ByteBuffer block = newBlock();
      block.asLongBuffer().put(sum);
      to.put(block.limit(to.remaining()));
    }
  }

  /** Multiplies as on paper, from the highest bit of the factors: double the sum, add sources. */
  private void addUp(int[] factor) {
    boolean begun = false;
    for (int bit = 7; bit >= 0; bit--) {
      if (begun) {
        doubleAll(sum);
      }
      for (int s = 0; s < factor.length; s++) {
        if (((factor[s] >> bit) & 1) == 0) {
          continue;
        }
        if (begun) {
          xor(sum, blocks[s]);
        } else {
          System.arraycopy(blocks[s], 0, sum, 0, BLOCK_LONGS);
        }
        begun = true;
      }
    }
  }

  private static void doubleAll(long[] longs) {
    for (int i = 0; i < longs.length; i++) {
      longs[i] = GaloisField.doubled(longs[i]);
    }
  }

  private static void xor(long[] to, long[] from) {
    for (int i = 0; i < to.length; i++) {
      to[i] ^= from[i];
    }
  }
}
