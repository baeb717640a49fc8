package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.reply.CommandResult;

/**
 * In {@code replicated}, a node that died before the others does not lead with its old log when it
 * comes back before them: what they acknowledged without it would be lost.
 */
@Tag("slow")
final class LastToFailTest {
  @TempDir Path folder;

  @Test
  void theNodeThatDiedFirstWaitsForTheOthers() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up replicated; wait leader == 'node1' within 30s; put --text before /before");
      lab.ok(
          "kill node1; wait leader != '' && leader != 'node1' within 30s; put --text without /without-node1");
      lab.ok("kill node2,node3");

      lab.ok("start node1");
      await("node1 says whom it waits for")
          .atMost(Duration.ofSeconds(30))
          .untilAsserted(() -> {
            CommandResult refused = lab.run("mkdir /alone --at node1");
            assertThat(refused.status()).as(refused.message()).isEqualTo(1);
            assertThat(refused.message()).contains("node3], which may have acknowledged more");
          });

      lab.ok("start node2,node3; wait leader != '' within 30s");
      lab.ok("get /without-node1 COPY");
      assertThat(Files.readString(lab.path("COPY"))).isEqualTo("without");
      ViewIsTrue.at("all are back", lab);
    }
  }

  @Test
  void anOldPrimaryThatDiedInAPartitionFollowsTheNewOne() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      splitBrain(lab);
      lab.ok("kill node1; heal; put --text after /after --at node2");

      // With this delay, node1 could take over before any message arrives.
      lab.ok("slow node2 -> node1 300ms; start node1");
      lab.ok("expect node('node1').term > 1 within 30s; heal; get /after COPY");

      assertThat(Files.readString(lab.path("COPY"))).isEqualTo("after");
    }
  }

  @Test
  void whyWarnsWhileTheNewerPrimaryIsDead() {
    try (TestLab lab = new TestLab(folder)) {
      splitBrain(lab);
      lab.ok("kill node2; heal; why");

      assertThat(String.join("\n", lab.result("why").text()))
          .contains("writes can be lost: the primary node1 has an older term than node2");
      lab.ok("start node2; expect leader == 'node2' within 30s");
      assertThat(lab.run("stat /alone").message()).contains("/alone");
    }
  }

  private static void splitBrain(TestLab lab) {
    lab.ok("up replicated --nodes 2 --pace slow; put --text before /before; isolate node2");
    lab.ok("expect node('node2').role == 'primary' within 30s; mkdir /alone --at node1");
  }
}
