// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.OnProcesses;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;

/** The last release cannot store keys, so it must leave the home of a leaderless cluster alone. */
@Tag("prove")
@OnProcesses
final class NewerHomeTest {
  @TempDir Path folder;

  @Test
  void theLastReleaseRefusesALeaderlessHome() throws Exception {
    try (Lab lab = new LocalLab(TestNodes.withoutElections(folder))) {
      lab.runOrThrow("up leaderless; put --text kept /k; down");
    }
    Path home = TestNodes.withoutElections(folder).home();
    Process released =
        new ProcessBuilder(
                ReleasedLab.launcher("d3c3d761").toString(), "--home", home.toString(), "-c", "up")
            .redirectErrorStream(true)
            .start();
    assertThat(new String(released.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains("format 10");
    assertThat(released.waitFor()).isEqualTo(2);
    try (Lab lab = new LocalLab(TestNodes.withoutElections(folder))) {
      lab.runOrThrow("up; cat /k");
    }
  }
}
