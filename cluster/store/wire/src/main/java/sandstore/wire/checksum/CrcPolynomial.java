// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.checksum;

/**
 * Computes the CRC of concatenated parts from their CRCs alone. A CRC is the remainder of a
 * polynomial over GF(2). Appending n bytes multiplies the remainder by x^8n, which is a product of
 * known powers. The highest power is in the lowest bit, as CRC-32C defines it (RFC 3720, B.4).
 */
public final class CrcPolynomial {
  /** That of CRC-32C. */
  public static final CrcPolynomial CASTAGNOLI = new CrcPolynomial(0x82F6_3B78L, Integer.SIZE);

  private static final int LOG2_BITS_PER_BYTE = 3;

  private final long reversed;
  private final int bits;

  /** At i, x^(2^i). */
  private final long[] squares = new long[Long.SIZE + LOG2_BITS_PER_BYTE];

  /**
   * @param reversed the polynomial without its highest power, in reversed bit order
   * @param bits the width of the CRC, at most 64
   */
  public CrcPolynomial(long reversed, int bits) {
    this.reversed = reversed;
    this.bits = bits;
    squares[0] = 1L << (bits - 2);
    for (int i = 1; i < squares.length; i++) {
      squares[i] = times(squares[i - 1], squares[i - 1]);
    }
  }

  /** The product of two remainders. */
  private long times(long a, long b) {
    long product = 0;
    long shifted = b;
    for (long rest = a << (Long.SIZE - bits); rest != 0; rest <<= 1) {
      product ^= shifted & (rest >> (Long.SIZE - 1));
      shifted = (shifted >>> 1) ^ (reversed & -(shifted & 1));
    }
    return product;
  }

  /**
   * Returns the CRC of both parts. The bits above its width are 0, also in the arguments.
   *
   * @param secondLength in bytes; not negative
   */
  public long join(long first, long second, long secondLength) {
    long shifted = first;
    int power = LOG2_BITS_PER_BYTE;
    for (long rest = secondLength; rest != 0; rest >>>= 1, power++) {
      if ((rest & 1) != 0) {
        shifted = times(squares[power], shifted);
      }
    }
    return shifted ^ second;
  }
}
