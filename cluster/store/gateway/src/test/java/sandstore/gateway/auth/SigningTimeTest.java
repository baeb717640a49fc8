package sandstore.gateway.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

final class SigningTimeTest {
  @Test
  void theKeptSecondStandsForNoOther() {
    Instant first = Instant.parse("2026-01-02T03:04:05Z");
    assertThat(SigningTime.format(first.plusMillis(999))).isEqualTo("20260102T030405Z");
    assertThat(SigningTime.parse("20260102T030405Z")).isEqualTo(first);
    assertThat(SigningTime.parse("20260102T030406Z")).isEqualTo(first.plusSeconds(1));
    assertThat(SigningTime.format(first.plusSeconds(1))).isEqualTo("20260102T030406Z");
  }
}
