// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.reply.Style;

/** What the screens promise is true on real nodes, and repair brings it back. */
@Tag("slow")
final class PromisesTest {
  private static final Duration BOUND = Duration.ofSeconds(60);
  @TempDir Path folder;

  /** Zone1 and zone2 have two nodes each, and zone3 has one. */
  @Test
  void afterAnOutageOfOneZoneFilesSurviveTheLossOfAnother() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up raft --nodes 5 --zones 3 --replicas 2 --chunk-size 128KiB; repair --grace 1s");
      lab.awaitHeartbeats();
      Path file = lab.bigFile("file", 800_000);
      lab.ok(
          "policy / --versions 1; put file /coded --code 2+1; put file /three --copies 3; put file /three --copies 3; put file /two");
      lab.ok("wait underReplicated == 0 within 60s; chunks /three");
      assertThat(promise(lab, "chunks"))
          .isEqualTo("{available={nodes=2, zones=1}, bytes={nodes=2, zones=2}}");
      assertThat(text(lab, "chunks"))
          .contains(
              "the data survives the loss of any two zones",
              "stays available if 1 zone fails (needs 3 of 5 voters)");

      lab.ok("kill zone2");
      awaitStatus(
          lab,
          () ->
              assertThat(promise(lab, "status"))
                  .isEqualTo("{available={nodes=0, zones=0}, bytes={nodes=1, zones=0}}"));

      lab.ok("start zone2; wait underReplicated == 0 within 60s");
      var unused = lab.run("invariants judge");
      assertThat(text(lab, "invariants")).contains("I10  holds", "I11  holds");
      awaitStatus(
          lab,
          () ->
              assertThat(text(lab, "status"))
                  .contains("all data survives the loss of any one zone")
                  .doesNotContain("available"));

      lab.ok("repair --grace 1h; kill zone1; wait leader != '' within 60s");
      for (String source : List.of("/coded", "/two", "/three", "/three --version 1")) {
        lab.ok("get " + source + " copy --timeout 60s");
        assertThat(lab.path("copy")).hasSameBinaryContentAs(file);
        Files.delete(lab.path("copy"));
      }
    }
  }

  /** Zone1 has two of the three voters. */
  @Test
  void screensNameTheVotersAndHopelessChunksStarveNoOthers() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft --zones 2 --chunk-size 128KiB; transfer node1");
      lab.awaitHeartbeats();
      assertThat(lab.run("put --text x /x --code 2+2").message()).contains("2+2 needs 4 nodes");
      lab.ok("put --text kept /sound; policy /; chunks /sound");
      awaitStatus(lab, () -> assertThat(lab.result("status").fields()).containsKey("survives"));
      for (String command : List.of("put", "policy", "chunks", "status")) {
        assertThat(promise(lab, command))
            .as(command)
            .isEqualTo("{available={nodes=1, zones=0}, bytes={nodes=2, zones=1}}");
        assertThat(text(lab, command).contains("voters")).isEqualTo(!command.equals("put"));
      }

      lab.ok(
          "put "
              + lab.bigFile("file", 24 * (128 << 10))
              + " /hopeless --code 2+1; wait underReplicated == 0 within 60s");
      lab.ok("corrupt node1 /hopeless --how forge; kill node2; wipe node2; start node2");
      lab.ok("wait underReplicated == 24 within 60s; get /sound copy --from node2");
      assertThat(lab.path("copy")).hasContent("kept");
      await()
          .atMost(BOUND)
          .untilAsserted(() -> {
            lab.ok("status");
            assertThat(text(lab, "status"))
                .contains("cannot repair 24 chunks", "give its checksum", "chunks are lost");
          });
      lab.ok("chunks /hopeless");
      assertThat(text(lab, "chunks")).contains("unreadable");

      lab.ok("rm /hopeless");
      await()
          .atMost(BOUND)
          .untilAsserted(() -> {
            lab.ok("status");
            assertThat(text(lab, "status"))
                .contains("all data survives")
                .doesNotContain("cannot repair");
          });
    }
  }

  @Test
  void aCopyOnACutOffNodeIsNotHealthy() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft; transfer node1");
      lab.awaitHeartbeats();
      lab.ok("policy / --compress; put --text kept /f; wait underReplicated == 0 within 60s");
      assertThat(lab.result("policy").text()).hasSize(1);

      lab.ok("cut node3 <-> node1,node2; chunks /f");
      assertThat(lab.result("chunks").fields().get("survivesNodes")).isEqualTo(1);
      lab.ok("why chunk /f 0; df");
      assertThat(text(lab, "why")).contains("node3 is cut off, so its copy does not count");
      assertThat(text(lab, "df")).contains("accepts no chunks (cut off)");
    }
  }

  /**
   * Repeats {@code status} until it passes a check. A repair or an election makes the leader's
   * count out of date, also right after a {@code wait}, and then {@code status} promises nothing.
   */
  private static void awaitStatus(TestLab lab, Runnable check) {
    await()
        .atMost(BOUND)
        .untilAsserted(() -> {
          lab.ok("wait underReplicated == 0 within 60s; status");
          check.run();
        });
  }

  private static String promise(TestLab lab, String command) {
    return String.valueOf(lab.result(command).fields().get("survives"));
  }

  private static String text(TestLab lab, String command) {
    return Style.strip(String.join("\n", lab.result(command).text()));
  }
}
