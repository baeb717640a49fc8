// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class BlockCutterTest {
  private static final int LENGTH = 1 << 20;

  /** The second stream begins {@code shift} bytes earlier, and comes in small writes. */
  private static long common(boolean byContent, int shift) {
    byte[] bytes = new byte[LENGTH + shift];
    new Random(7).nextBytes(bytes);
    BlockCutter first = new BlockCutter(4096, byContent);
    BlockCutter second = new BlockCutter(4096, byContent);
    first.add(bytes, shift, LENGTH);
    for (int at = 0; at < bytes.length; at += 999) {
      second.add(bytes, at, Math.min(999, bytes.length - at));
    }
    return second.bytesAlsoIn(first);
  }

  @Test
  void equalStreamsHaveEqualBlocks() {
    assertThat(List.of(common(true, 0), common(false, 0), common(false, 4096)))
        .containsOnly((long) LENGTH);
  }

  @Test
  void onlyCutsByContentFollowAnInsertedByte() {
    assertThat(common(false, 1)).isZero();
    assertThat(common(true, 1)).isBetween(LENGTH - 32_768L, LENGTH - 1L);
  }
}
