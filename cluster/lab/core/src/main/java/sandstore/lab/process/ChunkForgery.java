// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import sandstore.wire.checksum.Crc32c;

/**
 * Changes a chunk's file so that it still matches its own checksums, as a fault in memory before
 * the checksums would. It repeats the layout of the node's {@code ChunkHeader}.
 */
final class ChunkForgery {
  private static final int LENGTH_AT = 28;
  private static final int CHECKSUM_AT = 36;
  private static final int FIRST_BLOCK_AT = 40;
  private static final int BLOCK_BYTES = 64 << 10;

  private ChunkForgery() {}

  /** Inverts the first bytes of the data. */
  static DiskDamage.Place forge(Path file, String name) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    ByteBuffer header = ByteBuffer.wrap(bytes);
    long length = bytes.length > FIRST_BLOCK_AT ? header.getLong(LENGTH_AT) : 0;
    long headerChecksumAt =
        FIRST_BLOCK_AT + (length + BLOCK_BYTES - 1) / BLOCK_BYTES * Integer.BYTES;
    if (length < 1 || length > bytes.length - headerChecksumAt - Integer.BYTES) {
      throw new IOException(name + " is damaged already");
    }
    int start = (int) (bytes.length - length);
    int flipped = (int) Math.min(DiskDamage.BYTES, length);
    for (int i = start; i < start + flipped; i++) {
      bytes[i] = (byte) ~bytes[i];
    }
    header.putInt(CHECKSUM_AT, Crc32c.of(bytes, start, (int) length));
    header.putInt(FIRST_BLOCK_AT, Crc32c.of(bytes, start, (int) Math.min(BLOCK_BYTES, length)));
    header.putInt((int) headerChecksumAt, Crc32c.of(bytes, 0, (int) headerChecksumAt));
    Files.write(file, bytes, StandardOpenOption.WRITE);
    return new DiskDamage.Place(name, start, flipped);
  }
}
