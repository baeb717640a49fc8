package sandstore.wire.checksum;

/**
 * Computes the checksum of concatenated parts from their checksums alone. A CRC is the remainder of
 * a polynomial over GF(2). Appending n bytes multiplies the remainder by x^8n. A product of two
 * remainders takes 32 steps, and x^8n is a product of at most 31 known powers. The highest power is
 * in the lowest bit, as CRC-32C defines it (RFC 3720, B.4).
 */
final class Crc32cMath {
  private static final int POLYNOMIAL = 0x82F6_3B78;
  private static final int ONE = 1 << 31;
  private static final int X = 1 << 30;
  private static final int LOG2_BITS_PER_BYTE = 3;
  private static final int POWERS = 31 + LOG2_BITS_PER_BYTE;

  /** At i, x^(2^i). */
  private static final int[] SQUARES = squares();

  private Crc32cMath() {}

  private static int[] squares() {
    int[] squares = new int[POWERS];
    squares[0] = X;
    for (int i = 1; i < POWERS; i++) {
      squares[i] = times(squares[i - 1], squares[i - 1]);
    }
    return squares;
  }

  /** The product of two remainders. */
  private static int times(int a, int b) {
    int product = 0;
    int shifted = b;
    for (int rest = a; rest != 0; rest <<= 1) {
      product ^= shifted & (rest >> 31);
      shifted = (shifted >>> 1) ^ (POLYNOMIAL & -(shifted & 1));
    }
    return product;
  }

  /**
   * x^8n.
   *
   * @param n not negative
   */
  private static int shift(int n) {
    int shift = ONE;
    int power = LOG2_BITS_PER_BYTE;
    for (int rest = n; rest != 0; rest >>>= 1) {
      if ((rest & 1) != 0) {
        shift = times(SQUARES[power], shift);
      }
      power++;
    }
    return shift;
  }

  static int join(int first, int second, int secondLength) {
    return times(shift(secondLength), first) ^ second;
  }
}
