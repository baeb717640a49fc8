package sandstore.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HttpRangeTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2-4|2-4/10",
        "2-|2-9/10",
        "-3|7-9/10",
        "-30|0-9/10",
        "2-99999999999999999999|2-9/10",
        "10-|*/10",
        "-0|*/10",
        "4-2|",
        "-|",
        "0-1,3-4|"
      })
  void aRangeIsClippedOrIgnored(String range, String answer) {
    assertThat(HttpRange.parse("bytes=" + range, 10).map(HttpRange::header))
        .isEqualTo(Optional.ofNullable(answer).map("bytes "::concat));
  }

  @Test
  void theEndOfEmptyContentIsTheWholeContent() {
    assertThat(HttpRange.parse("bytes=-3", 0)).isEmpty();
    assertThat(HttpRange.parse("bytes=0-", 0).map(HttpRange::header)).contains("bytes */0");
  }
}
