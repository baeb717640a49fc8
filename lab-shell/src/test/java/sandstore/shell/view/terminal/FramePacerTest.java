// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class FramePacerTest {
  @Test
  void onlyLastingWorkSlowsTheFrames() {
    FramePacer pacer = new FramePacer();
    List<Long> pauses =
        Stream.generate(() -> pacer.pauseMillis(40_000_000, true)).limit(30).toList();
    assertThat(pauses.subList(4, 9)).containsOnly(50L);
    assertThat(pauses).endsWith(800L);
    assertThat(pacer.pauseMillis(1_000_000, true)).isEqualTo(50);
  }

  @Test
  void anActiveClusterKeepsItsFrames() {
    FramePacer pacer = new FramePacer();
    assertThat(pausesWithActivity(pacer, 10, 5_000_000)).endsWith(15L);
    assertThat(pausesWithActivity(pacer, 10, 20_000_000)).as("slow frames").endsWith(60L);
    assertThat(pausesWithActivity(pacer, 1_000, 5_000_000)).as("a load").endsWith(55L);
    assertThat(Stream.generate(() -> pacer.pauseMillis(0, false)).limit(10)).endsWith(150L);
  }

  private static List<Long> pausesWithActivity(FramePacer pacer, long events, long frameNanos) {
    return Stream.generate(
            () -> {
              pacer.onActivity(events);
              return pacer.pauseMillis(frameNanos, true);
            })
        .limit(100)
        .toList();
  }

  @Test
  void aStillPictureIsDrawnLessOften() {
    FramePacer pacer = new FramePacer();
    assertThat(Stream.generate(() -> pacer.pauseMillis(0, false)).limit(10)).endsWith(150L);
    assertThat(pacer.pauseMillis(0, true)).isEqualTo(50);
  }
}
