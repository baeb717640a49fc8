// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No process outlives its program. */
@EnabledIf("sandstore.wire.ProcFiles#available")
class ProgramLauncherTest {
  /** The program prints the id of its child, and fails when its input ends. */
  private static LaunchedProgram started(String prefix) throws Exception {
    String child = prefix + " sh -c 'echo $$; exec sleep 600' &";
    return ProgramLauncher.UNCONFINED.start(new ProcessBuilder("sh", "-c", child + " read -r go"));
  }

  private static long childAfterCrash(LaunchedProgram program) throws Exception {
    long child = Long.parseLong(program.process().inputReader().readLine());
    program.process().getOutputStream().close();
    assertThat(program.process().waitFor()).isNotZero();
    assertThat(runs(child)).isTrue();
    return child;
  }

  private static boolean runs(long pid) {
    try {
      return !Files.readString(Path.of("/proc/" + pid + "/status")).contains("State:\tZ");
    } catch (IOException gone) {
      return false;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "nohup", "setsid", "env -i setsid"})
  void theChildOfACrashedProgramEnds(String prefix) throws Exception {
    LaunchedProgram program = started(prefix);
    long child = childAfterCrash(program);
    program.close();
    await().until(() -> !runs(child));
  }

  @Test
  void anInterruptedCallerEndsOnlyItsOwnProgram() throws Exception {
    try (LaunchedProgram other = started("setsid")) {
      long others = childAfterCrash(other);
      LaunchedProgram program = started("setsid");
      long child = childAfterCrash(program);
      Thread.currentThread().interrupt();
      program.close();
      assertThat(Thread.interrupted()).isTrue();
      await().until(() -> !runs(child));
      assertThat(runs(others)).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 | can read, change or send your files
          2 | can empty your files, use the network, signal your processes and connect to local sockets
          3 | can use the network, signal your processes and connect to local sockets
          4 | can send UDP, signal your processes and connect to local sockets
          6 | can send UDP and connect to local sockets
          9 | can send UDP
          """)
  void anOlderKernelIsReportedWithAllThatItAllows(int version, String ending) {
    assertThat(Confinement.gaps(version).orElseThrow()).endsWith(ending);
    assertThat(Confinement.gaps(10)).isEmpty();
  }
}
