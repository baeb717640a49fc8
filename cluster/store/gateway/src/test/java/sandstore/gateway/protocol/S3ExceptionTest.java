// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class S3ExceptionTest {
  private static boolean isDefinite(int status, String body) {
    return S3Exception.parse(status, body.getBytes(StandardCharsets.UTF_8)).isDefinite();
  }

  @Test
  void theOutcomeDoesNotDependOnTheMessage() {
    S3Exception failed = S3Error.SLOW_DOWN.because("The request may have happened");
    assertThat(isDefinite(503, failed.document("1").finish())).isTrue();
    S3Exception unknown = new S3Exception(503, "ServiceUnavailable", "Nothing changed.", false);
    assertThat(isDefinite(503, unknown.document("1").finish())).isFalse();
  }

  @Test
  void aServerErrorWithoutAnOutcomeMayHaveHappened() {
    assertThat(isDefinite(500, "<Error><Code>InternalError</Code></Error>")).isFalse();
    assertThat(isDefinite(503, "<Error><Co")).isFalse();
    assertThat(isDefinite(404, "")).isTrue();
  }
}
