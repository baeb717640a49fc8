// SPDX-License-Identifier: Apache-2.0
package sandstore;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ProcessorTimeTest {
  @Test
  @EnabledOnOs(OS.LINUX)
  void aGrandchildThatHasEndedCounts() throws Exception {
    double before = ProcessorTime.Reading.now().children();

    // The system ends the loop after one second of processor time.
    new ProcessBuilder("sh", "-c", "(ulimit -t 1; while :; do :; done); true").start().waitFor();

    assertThat(ProcessorTime.Reading.now().children() - before).isGreaterThan(0.9);
  }
}
