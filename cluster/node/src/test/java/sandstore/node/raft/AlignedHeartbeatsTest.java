// SPDX-License-Identifier: Apache-2.0
package sandstore.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.core.TimerManager;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class AlignedHeartbeatsTest {
  private static final long MILLI = 1_000_000;
  private final AlignedHeartbeats timers =
      new AlignedHeartbeats(new TimerManager(1), Duration.ofMillis(250));

  @AfterEach
  void stop() {
    timers.shutdown();
  }

  private long due(long now, long delay) {
    return now + timers.align(now * MILLI, delay * MILLI) / MILLI;
  }

  @Test
  void repliesAtDifferentTimesLeadToOneTick() {
    for (long reply = 1_000; reply < 1_240; reply++) {
      assertThat(due(reply, 250)).isEqualTo(1_250);
      assertThat(due(reply, 249)).isEqualTo(1_250);
    }
    assertThat(due(-990, 250)).as("the clock may be negative").isEqualTo(-750);
  }

  @Test
  void aHeartbeatIsNeverMuchLaterThanJraftWantsAndNeverAtOnce() {
    for (long now = 0; now < 250; now++) {
      for (long delay = 1; delay <= 250; delay++) {
        assertThat(due(now, delay)).isBetween(now + 1, now + delay + 2);
      }
    }
  }

  @Test
  void aTimeoutKeepsItsLength() {
    assertThat(due(1_100, 1_000)).isEqualTo(2_100);
  }
}
