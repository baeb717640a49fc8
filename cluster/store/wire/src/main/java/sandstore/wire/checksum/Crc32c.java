package sandstore.wire.checksum;

import com.google.protobuf.ByteOutput;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** CRC-32C (Castagnoli, RFC 3720), the checksum of chunks, logs and files. */
public final class Crc32c {
  private Crc32c() {}

  /** Returns the checksum of the remaining bytes. Does not change the buffer. */
  public static int of(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.duplicate());
    return (int) crc.getValue();
  }

  public static int of(byte[] bytes) {
    return of(ByteBuffer.wrap(bytes));
  }

  public static int of(byte[] bytes, int offset, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, offset, length);
    return (int) crc.getValue();
  }

  /**
   * Returns the checksum of two concatenated parts. Takes about a microsecond for any length.
   *
   * @param first the checksum of the first part; 0 if it is empty
   * @param second the checksum of the second part
   * @param secondLength the bytes in the second part
   */
  public static int join(int first, int second, int secondLength) {
    return (int)
        CrcPolynomial.CASTAGNOLI.join(
            Integer.toUnsignedLong(first), Integer.toUnsignedLong(second), secondLength);
  }

  /** Returns the checksum without copying the bytes. */
  public static int of(ByteString bytes) {
    Sum sum = new Sum();
    try {
      UnsafeByteOperations.unsafeWriteTo(bytes, sum);
    } catch (IOException e) {
      throw new UncheckedIOException("a sum in memory cannot fail", e);
    }
    return (int) sum.crc.getValue();
  }

  private static final class Sum extends ByteOutput {
    private final CRC32C crc = new CRC32C();

    @Override
    public void write(byte value) {
      crc.update(value);
    }

    @Override
    public void write(byte[] value, int offset, int length) {
      crc.update(value, offset, length);
    }

    @Override
    public void writeLazy(byte[] value, int offset, int length) {
      crc.update(value, offset, length);
    }

    @Override
    public void write(ByteBuffer value) {
      crc.update(value);
    }

    @Override
    public void writeLazy(ByteBuffer value) {
      crc.update(value);
    }
  }
}
