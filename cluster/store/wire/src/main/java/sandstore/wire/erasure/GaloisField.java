// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.erasure;

import java.util.Arrays;

/** Arithmetic on bytes, modulo x^8 + x^4 + x^3 + x^2 + 1. Addition is XOR. */
final class GaloisField {
  private static final int POLYNOMIAL = 0x11D;

  private GaloisField() {}

  static int times(int a, int b) {
    int product = 0;
    for (int bit = 7; bit >= 0; bit--) {
      product = (product << 1) ^ (product >= 0x80 ? POLYNOMIAL : 0);
      product ^= ((b >> bit) & 1) * a;
    }
    return product;
  }

  static int power(int base, int exponent) {
    int result = 1;
    for (int i = 0; i < exponent; i++) {
      result = times(result, base);
    }
    return result;
  }

  /** Doubles each of the eight bytes. */
  static long doubled(long bytes) {
    long high = bytes & 0x8080808080808080L;
    return ((bytes ^ high) << 1) ^ (((high << 1) - (high >>> 7)) & 0x1D1D1D1D1D1D1D1DL);
  }

  /**
   * Inverts a square matrix by Gauss-Jordan elimination.
   *
   * @throws IllegalArgumentException if it has no inverse
   */
  static int[][] invert(int[][] matrix) {
    int size = matrix.length;
    int[][] rows = new int[size][];
    for (int r = 0; r < size; r++) {
      rows[r] = Arrays.copyOf(matrix[r], 2 * size);
      rows[r][size + r] = 1;
    }
    for (int column = 0; column < size; column++) {
      for (int r = column + 1; r < size && rows[column][column] == 0; r++) {
        addTimes(rows[column], rows[r], 1);
      }
      if (rows[column][column] == 0) {
        throw new IllegalArgumentException("these fragments do not determine the chunk");
      }
      int[] pivot = new int[2 * size];
      addTimes(pivot, rows[column], power(rows[column][column], 254)); // x^255 is 1
      for (int[] row : rows) {
        addTimes(row, pivot, row[column]);
      }
      rows[column] = pivot;
    }
    for (int r = 0; r < size; r++) {
      rows[r] = Arrays.copyOfRange(rows[r], size, 2 * size);
    }
    return rows;
  }

  static void addTimes(int[] sum, int[] row, int factor) {
    for (int i = 0; i < sum.length; i++) {
      sum[i] ^= times(row[i], factor);
    }
  }
}
