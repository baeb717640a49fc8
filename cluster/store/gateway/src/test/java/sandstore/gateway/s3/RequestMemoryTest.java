// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import sandstore.gateway.protocol.S3Exception;

final class RequestMemoryTest {
  private static final long MIB = 1 << 20;
  private final RequestMemory budget = new RequestMemory(10 * MIB, Duration.ZERO);

  @Test
  void aRequestGetsSlowDownUntilAnotherOneHasEnded() throws InterruptedException {
    RequestMemory.Share second = budget.newShare();
    try (RequestMemory.Share first = budget.newShare()) {
      first.reserve(6 * MIB);
      first.reserve(8 * MIB);
      second.reserve(2 * MIB);
      assertThatThrownBy(() -> second.reserve(3 * MIB))
          .isInstanceOfSatisfying(
              S3Exception.class, error -> assertThat(error.status()).isEqualTo(503));
    }
    second.reserve(10 * MIB);
  }

  @Test
  void anOversizedRequestRunsAloneExceptForSmallOnes() throws InterruptedException {
    budget.newShare().reserve(64 * MIB);
    budget.newShare().reserve(10_000);
    assertThatThrownBy(() -> budget.newShare().reserve(MIB))
        .hasMessageContaining("changed nothing");
  }
}
