// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.OnProcesses;
import sandstore.lab.explain.UploadTimeText;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Style;

/** The questions of a broken cluster. */
@Tag("slow")
class WhyTest {
  @TempDir private Path home;

  private static String ask(TestLab lab, String question) {
    lab.ok(question);
    return Style.strip(String.join("\n", lab.result("why").text()));
  }

  @Test
  @OnProcesses
  void aLostMajorityIsExplainedNowAndLater() {
    try (TestLab lab = new TestLab(home)) {
      lab.ok("up raft --nodes 4; isolate 4; wait leader != '' && !('node4' in leaders) within 60s");
      assertThat(ask(lab, "why term 4"))
          .contains("pre-vote keeps it there", "reaches 1 of 4 voters");
      lab.ok("partition 1,2 | 3,4");
      assertThat(ask(lab, "why no leader"))
          .contains("at most 2 of 4 voters", "majority back: heal");
      lab.ok("heal; kill 3; pause 4; wait leader == '' within 60s");
      CommandResult write = lab.run("mkdir /a --timeout 500ms");
      assertThat(write.message())
          .contains("2 of 4 voters run, 3 are needed")
          .doesNotContain("is not up");
      assertThat(write.hint()).endsWith("start node3; resume node4");
      assertThat(ask(lab, "why")).contains("node3 is dead", "node4 is paused");
      lab.ok("start node3; resume node4; wait leader != '' within 60s");
      assertThat(ask(lab, "why failed"))
          .contains("mkdir /a", "at that time: reads and writes fail: 2 of 4 voters run")
          .doesNotContain("start node3");
    }
  }

  /** A held message stops one part of the put, so that part takes at least as long as the hold. */
  @Test
  void aPutReportsTheTimeOfItsChunks() {
    try (TestLab lab = new TestLab(home)) {
      lab.ok("up basic; hold WriteChunk; put --text a /a &");
      lab.ok("wait held.size() > 0 within 60s");
      long held = System.nanoTime();
      assertThat(ask(lab, "why")).contains("holds 1 message");
      long heldMicros = (System.nanoTime() - held) / 1000;
      lab.ok("heal; wait job(1).status == 0 within 60s");
      assertThat(lab.cluster().events().after(0, 100_000))
          .anyMatch(e -> e.event().getOperationOk().getChunkMicros() >= heldMicros);
      assertThat(ask(lab, "why slow"))
          .contains("put /a took", "to store the data", "commit the metadata");
    }
  }

  @Test
  void theLongerPartIsNamedFirst() {
    assertThat(UploadTimeText.of(1_500_000, 1_520_000))
        .isEqualTo("1.5 s to store the data, 20 ms to check and commit the metadata");
    assertThat(UploadTimeText.of(20_000, 1_520_000)).startsWith("20 ms to store the data, 1.5 s");
  }
}
