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
  void slowMotionKeepsItsFrames() {
    FramePacer pacer = new FramePacer();
    assertThat(Stream.generate(() -> pacer.slowMotionPauseMillis(20_000_000)).limit(100))
        .endsWith(50L);
  }

  @Test
  void aStillPictureIsDrawnLessOften() {
    FramePacer pacer = new FramePacer();
    assertThat(Stream.generate(() -> pacer.pauseMillis(0, false)).limit(10)).endsWith(150L);
    assertThat(pacer.pauseMillis(0, true)).isEqualTo(50);
  }
}
