package sandstore.gateway.protocol;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.Checksum;

/**
 * The CRC-64 of the NVM Command Set Specification. The JDK has none. It takes eight bytes in each
 * step.
 */
final class Crc64Nvme implements Checksum {
  private static final long POLYNOMIAL = Long.reverse(0xAD93_D235_94C9_3659L);

  /** At {@code 256 * n + b}: the remainder of the byte b followed by n zero bytes. */
  private static final long[] TABLE = new long[256 * Long.BYTES];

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
    ByteBuffer in = ByteBuffer.wrap(bytes, offset, length).order(ByteOrder.LITTLE_ENDIAN);
    while (in.remaining() >= Long.BYTES) {
      long word = state ^ in.getLong();
      long next = 0;
      for (int zeros = Long.BYTES - 1; zeros >= 0; zeros--, word >>>= Byte.SIZE) {
        next ^= TABLE[256 * zeros + ((int) word & 0xff)];
      }
      state = next;
    }
    while (in.hasRemaining()) {
      update(in.get());
    }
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
