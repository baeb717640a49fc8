// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.OnProcesses;

/**
 * A node that hangs while it starts. The test takes more than a minute, which is how long {@code
 * up} waits.
 */
@Tag("prove")
@OnProcesses
final class StuckStartTest {
  @TempDir Path folder;

  @Test
  void upNamesTheStuckNodeAndKeepsTheData() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft; put --text kept /a; down");
      Path history = lab.path("home/node3/raft/history");
      Path saved = Files.move(history, lab.path("history"));
      // Opening a named pipe blocks until it has a writer.
      assertThat(new ProcessBuilder("mkfifo", history.toString()).start().waitFor()).isZero();

      assertThat(lab.run("up").message())
          .containsPattern(
              "2 of 3 nodes are up after [0-9]+ s without progress; node3 did not start$");

      Files.move(saved, history, StandardCopyOption.REPLACE_EXISTING);
      lab.ok("up; get /a copy");
      assertThat(lab.path("copy")).hasContent("kept");
    }
  }
}
