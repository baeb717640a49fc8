// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.joined;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.wire.program.Watchdog;

final class PortForwardTest {
  @TempDir Path folder;

  @Test
  void itSaysWhyItsCommandEndsAndStartsItAgainUntilItIsClosed() throws Exception {
    Files.writeString(
        folder.resolve("forward.sh"),
        """
        [ -e pod ] || { echo 'error: no such pod' >&2; exit 1; }
        echo $$ >pid.next && mv pid.next pid && exec cat
        """);
    try (Watchdog watchdog = Watchdog.start()) {
      long pid;
      try (PortForward forward =
          new PortForward("sh forward.sh", folder, watchdog, () -> true, PortForward.PATIENCE)) {
        await()
            .untilAsserted(() -> assertThat(forward.problem().orElse("")).contains("no such pod"));
        Files.createFile(folder.resolve("pod"));
        await().until(() -> Files.exists(folder.resolve("pid")));
        pid = Long.parseLong(Files.readString(folder.resolve("pid")).strip());
        assertThat(ProcessHandle.of(pid)).isPresent();
      }
      await().until(() -> ProcessHandle.of(pid).isEmpty());
    }
  }

  @Test
  void aCommandThatHangsStartsAgain() throws Exception {
    Path starts = Files.createFile(folder.resolve("starts"));
    String hanging = "sh -c 'echo $$ >>starts; exec cat'";
    try (Watchdog watchdog = Watchdog.start();
        PortForward forward =
            new PortForward(hanging, folder, watchdog, () -> false, Duration.ofMillis(1))) {
      await().until(() -> Files.readAllLines(starts).size() > 1);
      long first = Long.parseLong(Files.readAllLines(starts).get(0));
      await().until(() -> ProcessHandle.of(first).isEmpty());
      assertThat(forward.problem()).isEmpty();
    }
  }
}
