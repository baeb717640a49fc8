// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProgressWaitTest {
  private int attempts;

  @Test
  void waitsAsLongAsTheWorkAdvances() throws InterruptedException {
    assertThat(ProgressWait.await(() -> ++attempts == 50, () -> 10L * attempts, 10)).isTrue();
  }

  @Test
  void givesUpAfterTheFirstAttemptWithTooLittleProgress() throws InterruptedException {
    assertThat(ProgressWait.await(() -> ++attempts == 50, () -> Math.min(29, 10L * attempts), 10))
        .isFalse();
    assertThat(attempts).isEqualTo(3);
  }
}
