// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class ProcessTableTest {
  @Test
  void readsTheTimesOfMacOsAndLinux() {
    assertThat(ProcessTable.parseTime("  0:01.25")).hasValue(Duration.ofMillis(1250));
    assertThat(ProcessTable.parseTime("135:00,00")).hasValue(Duration.ofMinutes(135));
    assertThat(ProcessTable.parseTime("01:02:03")).hasValue(Duration.ofSeconds(3723));
    assertThat(ProcessTable.parseTime("2-01:00:00")).hasValue(Duration.ofHours(49));
    assertThat(ProcessTable.parseTime("-")).isEmpty();
  }

  @Test
  void psFindsAChildAndItsProcessorTime() throws Exception {
    assumeTrue(new ProcessBuilder("sh", "-c", "ps -p $$").start().waitFor() == 0, "needs ps -p");
    String id = UUID.randomUUID().toString();
    ProcessBuilder builder =
        new ProcessBuilder(
            System.getProperty("java.home") + "/bin/java",
            "-cp",
            System.getProperty("java.class.path"),
            WaitingChild.class.getName());
    builder.environment().put("LINES_OF_TEXT", "a\n1 b");
    builder.environment().put("MARK", id);
    Process child = builder.start();
    try {
      assertThat(child.getInputStream().read()).isEqualTo('\n');
      assertThat(ProcessTable.withVariableFromPs("MARK=" + id)).containsExactly(child.toHandle());
      assertThat(ProcessTable.withVariable("MARK=" + id)).containsExactly(child.toHandle());
      assertThat(ProcessTable.cpuTimeFromPs(List.of(child.toHandle(), ProcessHandle.current())))
          .isPresent();
      assertThat(ProcessTable.cpuTime(List.of(child.pid()))).isPresent();
    } finally {
      child.destroyForcibly().waitFor();
    }
    assertThat(ProcessTable.hasEnded(child.toHandle())).isTrue();
    assertThat(ProcessTable.cpuTime(List.of(0L, child.pid()))).isEmpty();
  }

  /** It is no shell, because macOS hides the environment of its system programs. */
  static final class WaitingChild {
    private WaitingChild() {}

    public static void main(String[] arguments) throws IOException {
      System.out.println();
      System.exit(System.in.read());
    }
  }
}
