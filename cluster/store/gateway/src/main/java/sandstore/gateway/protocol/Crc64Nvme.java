package sandstore.gateway.protocol;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.zip.Checksum;

/**
 * The CRC-64 of the NVM Command Set Specification. The JDK has none. It takes 16 bytes in each
 * step, because each object without another checksum gets this one.
 */
final class Crc64Nvme implements Checksum {
  static final long POLYNOMIAL = Long.reverse(0xAD93_D235_94C9_3659L);

  private static final int STEP = 2 * Long.BYTES;
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /** At {@code 256 * n + b}: the remainder of the byte b followed by n zero bytes. */
  private static final long[] TABLE = new long[256 * STEP];

  static {
    for (int i = 0; i < TABLE.length; i++) {
      long remainder = i < 256 ? i : TABLE[i - 256];
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        remainder = (remainder >>> 1) ^ (POLYNOMIAL & -(remainder & 1));
      }
      TABLE[i] = remainder;
    }
  }

  private long state = -1;

  @Override
  public void update(int b) {
    state = TABLE[(int) (state ^ b) & 0xff] ^ (state >>> Byte.SIZE);
  }

  @Override
  public void update(byte[] bytes, int offset, int length) {
    int at = offset;
    int end = offset + length;
    long crc = state;
    for (; at <= end - STEP; at += STEP) {
      crc =
          remainder((long) WORDS.get(bytes, at + Long.BYTES), 0)
              ^ remainder(crc ^ (long) WORDS.get(bytes, at), Long.BYTES);
    }
    state = crc;
    for (; at < end; at++) {
      update(bytes[at]);
    }
  }

  /** The remainder of a word that is followed by this many zero bytes. */
  private static long remainder(long word, int zeros) {
    return half((int) word, zeros + Integer.BYTES) ^ half((int) (word >>> Integer.SIZE), zeros);
  }

  private static long half(int bits, int zeros) {
    return TABLE[256 * (zeros + 3) + (bits & 0xff)]
        ^ TABLE[256 * (zeros + 2) + (bits >>> 8 & 0xff)]
        ^ TABLE[256 * (zeros + 1) + (bits >>> 16 & 0xff)]
        ^ TABLE[256 * zeros + (bits >>> 24)];
  }

  @Override
  public long getValue() {
    return ~state;
  }

  @Override
  public void reset() {
    state = -1;
  }
}
