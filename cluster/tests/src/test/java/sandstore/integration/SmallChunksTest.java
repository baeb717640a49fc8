// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.io.MoreFiles;
import com.google.common.primitives.Bytes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.wire.chunk.ChunkRefs;

/** Many small chunks on real nodes: their repair, and the appends that create them. */
@Tag("slow")
final class SmallChunksTest {
  @TempDir Path folder;

  @Test
  void aBatchOfCopiesCanBeHeldAndSurvivesAFailedSource() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      Path file = lab.bigFile("file", 140L * ChunkRefs.SMALL_BYTES);
      lab.ok("up raft --nodes 4");
      lab.awaitHeartbeats();
      lab.ok("put file /f --chunk-size 64KiB");
      lab.awaitQuiet();
      lab.ok("repair --grace 1ms; hold Fetch; kill node4");
      await().until(() -> !lab.view().heldMessages().held().isEmpty());
      lab.ok("expect underReplicated >= 64");
      for (Path replica :
          MoreFiles.listFiles(lab.path("home/node2/chunks")).stream()
              .filter(Files::isRegularFile)
              .limit(20)
              .toList()) {
        Files.delete(replica);
      }

      lab.ok(
          "heal; scrub now; wait underReplicated == 0 && nodes.all(n, !n.alive || n.chunks == 140) within 120s");
      lab.ok("get /f copy --from node3");
      assertThat(lab.path("copy")).hasSameBinaryContentAs(file);
    }
  }

  @Test
  void versionsShareTheChunksOfASmallFileUntilItIsLarge() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      byte[] start = Files.readAllBytes(lab.bigFile("start", (1 << 20) + 100));
      lab.ok("up basic; mkdir /v; policy /v --versions 100; put start /v/log");
      lab.ok("append --text 0123456789 /v/log; ".repeat(10) + "df");
      long tails = IntStream.rangeClosed(1, 10).map(i -> 100 + 10 * i).sum();
      lab.ok("wait node('node1').chunks == 27; df");
      assertThat(lab.result("df").fields().get("usedBytes"))
          .isEqualTo(start.length + (1 << 20) + tails);
      assertThat(lab.result("df").text()).last().asString().endsWith("the chunks take 2.1 MiB");

      byte[] more = Files.readAllBytes(lab.bigFile("more", 8 << 20));
      lab.ok("append more /v/log; get /v/log copy; get /v/log second --version 2");
      assertThat(lab.result("append").fields().get("chunks")).isEqualTo(2);
      assertThat(lab.path("copy"))
          .hasBinaryContent(Bytes.concat(start, "0123456789".repeat(10).getBytes(UTF_8), more));
      assertThat(lab.path("second"))
          .hasBinaryContent(Bytes.concat(start, "0123456789".getBytes(UTF_8)));

      lab.ok("put start /plain; append --text x /plain");
      assertThat(lab.result("append").fields().get("chunks")).as("without versions").isEqualTo(1);
    }
  }
}
