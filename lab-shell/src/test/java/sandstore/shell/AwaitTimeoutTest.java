// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** JUnit registers {@link sandstore.wire.AwaitTimeout} in the modules that use it. */
class AwaitTimeoutTest {
  @Test
  void theDefaultTimeoutIsOneMinute() {
    // Awaitility has no getter, but it names the timeout when it refuses a longer delay.
    assertThatThrownBy(() -> await().pollDelay(Duration.ofHours(1)).until(() -> true))
        .hasMessageContaining("Timeout (1 minute)");
  }
}
