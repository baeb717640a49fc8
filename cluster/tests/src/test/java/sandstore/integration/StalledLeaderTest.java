package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.OnProcesses;
import sandstore.wire.NodeId;

/** A leader that does not run loses its leadership, and the lab names the cause. */
@Tag("slow")
@OnProcesses
final class StalledLeaderTest {
  @TempDir Path folder;

  @Test
  void whyNamesAStallThatTheLabDidNotCause() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up raft");
      lab.awaitHeartbeats();
      String leader = lab.leader();
      long pid = lab.view().nodes().get(new NodeId(leader)).pid();
      signal("STOP", pid);
      try {
        lab.ok("wait leader != '' && leader != '" + leader + "' within 60s");
      } finally {
        signal("CONT", pid);
      }

      await()
          .atMost(Duration.ofSeconds(60))
          .untilAsserted(() -> {
            lab.ok("why leader");
            assertThat(String.join(" ", lab.result("why").text()))
                .contains(" did not run for ", "the machine was busy");
          });
    }
  }

  private static void signal(String name, long pid) throws Exception {
    assertThat(new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid).start().waitFor())
        .isZero();
  }
}
