package sandstore.shell.reply;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AmountsTest {
  @ParameterizedTest
  @CsvSource({
    "0, 0 B",
    "999, 999 B",
    "1024, 1 KiB",
    "1536, 1.5 KiB",
    "78643200, 75 MiB",
    "1048200, 1.0 MiB",
    "1073400000, 1.0 GiB",
    "2147483648, 2 GiB",
    "2700000000, 2.5 GiB"
  })
  void bytesHaveBinaryUnits(long bytes, String words) {
    assertThat(Amounts.bytes(bytes)).isEqualTo(words);
  }

  @Test
  void aPartHasTheUnitOfTheWhole() {
    assertThat(Amounts.of(156 << 20, 300 << 20, "bytes")).isEqualTo("156/300 MiB");
    assertThat(Amounts.of(500, 2 << 20, "bytes")).isEqualTo("0.0/2 MiB");
    assertThat(Amounts.of(2, 5, "nodes")).isEqualTo("2/5 nodes");
    assertThat(Amounts.of(3 << 19, 0, "bytes")).isEqualTo("1.5 MiB");
  }

  @Test
  void hundredPercentMeansAll() {
    assertThat(Amounts.percent(Long.MAX_VALUE - 1_000_000, Long.MAX_VALUE))
        .isLessThanOrEqualTo(100);
    assertThat(Amounts.percent(299_999_999, 300_000_000)).isEqualTo(99);
    assertThat(Amounts.percent(300_000_000, 300_000_000)).isEqualTo(100);
  }
}
