// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.reply;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ByteSizesTest {
  @ParameterizedTest
  @CsvSource({
    "0, 0 B",
    "1023, 1023 B",
    "1024, 1.0 KiB",
    "1536, 1.5 KiB",
    "78643200, 75.0 MiB",
    "300000000, 286 MiB",
    "2700000000, 2.5 GiB",
    "9223372036854775807, 8388608 TiB"
  })
  void bytesHaveBinaryUnits(long bytes, String words) {
    assertThat(ByteSizes.of(bytes)).isEqualTo(words);
  }

  @Test
  void aPartHasTheUnitOfTheWhole() {
    assertThat(progress(156 << 20, 300 << 20, "bytes").amount()).isEqualTo("156/300 MiB");
    assertThat(progress(500, 2 << 20, "bytes").amount()).isEqualTo("0.0/2.0 MiB");
    assertThat(progress(2, 5, "nodes").amount()).isEqualTo("2/5 nodes");
    assertThat(progress(3 << 19, 0, "bytes").amount()).isEqualTo("1.5 MiB");
  }

  @Test
  void hundredPercentMeansAll() {
    assertThat(progress(Long.MAX_VALUE - 1_000_000, Long.MAX_VALUE, "bytes").percent())
        .isLessThanOrEqualTo(100);
    assertThat(progress(299_999_999, 300_000_000, "bytes").percent()).isEqualTo(99);
    assertThat(progress(300_000_000, 300_000_000, "bytes").percent()).isEqualTo(100);
  }

  private static Reply.Progress progress(long done, long total, String unit) {
    return new Reply.Progress("put /big", done, total, unit, "");
  }
}
