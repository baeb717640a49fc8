// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.erasure;

import java.util.Map;
import java.util.stream.IntStream;
import sandstore.proto.ChunkRef;
import sandstore.wire.checksum.Crc32c;
import sandstore.wire.chunk.ChunkRefs;

/**
 * Compares the checksums of fragments with that of their chunk, without the bytes. The checksums of
 * the data fragments join to that of the chunk. A CRC is linear, so the checksum of P follows from
 * them, too. That of any other parity does not.
 */
public final class FragmentChecksums {
  private FragmentChecksums() {}

  /**
   * Returns false if the checksums prove that a fragment is wrong, or is in another's position.
   *
   * @param known the CRC-32C of fragments, by their numbers; some may be absent
   */
  public static boolean fit(ChunkRef chunk, Map<Integer, Integer> known) {
    int k = chunk.getData();
    int bytes = ChunkRefs.bytesOnNode(chunk);
    long missing = IntStream.rangeClosed(1, k + 1).filter(f -> !known.containsKey(f)).count();
    if (missing > 1) {
      return true;
    }
    // The XOR of the data and P is all zeros. An even number of CRCs cancels their constant part.
    int rest = k % 2 == 0 ? ofZeros(bytes) : 0;
    for (int fragment = 1; fragment <= k + 1; fragment++) {
      rest ^= known.getOrDefault(fragment, 0);
    }
    int joined = 0;
    for (int fragment = 1; fragment <= k; fragment++) {
      joined = Crc32c.join(joined, known.getOrDefault(fragment, rest), bytes);
    }
    int padding = (int) ((long) k * bytes - chunk.getLength());
    return (missing == 1 || rest == 0)
        && joined == Crc32c.join(chunk.getCrc32C(), ofZeros(padding), padding);
  }

  private static int ofZeros(int bytes) {
    if (bytes <= Long.BYTES) {
      return Crc32c.of(new byte[bytes]);
    }
    int half = ofZeros(bytes / 2);
    return Crc32c.join(Crc32c.join(half, half, bytes / 2), ofZeros(bytes % 2), bytes % 2);
  }
}
