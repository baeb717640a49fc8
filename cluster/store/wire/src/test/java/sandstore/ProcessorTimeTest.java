// SPDX-License-Identifier: Apache-2.0
package sandstore;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ProcessorTimeTest {
  /** The subshell works until the system reports 30 ticks for it, which is 0.3 s. */
  private static final String WORK =
      """
      (until read -r _ _ _ _ _ _ _ _ _ _ _ _ _ user system _ </proc/self/stat &&
        [ $((user + system)) -ge 30 ]; do :; done); true
      """;

  @Test
  @EnabledOnOs(OS.LINUX)
  void aGrandchildThatHasEndedCounts() throws Exception {
    double before = ProcessorTime.Reading.now().children();

    assertThat(new ProcessBuilder("sh", "-c", WORK).start().waitFor()).isZero();

    assertThat(ProcessorTime.Reading.now().children() - before).isGreaterThan(0.25);
  }
}
