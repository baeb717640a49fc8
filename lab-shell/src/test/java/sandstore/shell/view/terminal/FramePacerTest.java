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
    List<Long> pauses = Stream.generate(() -> pacer.pauseMillis(40_000_000)).limit(30).toList();
    assertThat(pauses.subList(4, 12)).containsOnly(50L);
    assertThat(pauses).endsWith(800L);
    assertThat(pacer.pauseMillis(1_000_000)).isEqualTo(50);
  }
}
