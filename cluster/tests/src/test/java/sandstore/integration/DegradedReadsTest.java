// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data can be read although nodes are silent, links are slow, or other clients remove folders. */
@Tag("slow")
final class DegradedReadsTest {
  @TempDir Path folder;

  @Test
  void copiesAndFragmentsAreReadWithTwoOfFiveNodesSilent() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      Path file = lab.bigFile("file", 2 << 20);
      lab.ok("up raft --nodes 5; transfer node1");
      lab.awaitHeartbeats();
      lab.ok("mkdir /d; put file /d/copies --chunk-size 64KiB; put file /d/coded --code 3+2");
      lab.ok(
          "wait files == 2 && underReplicated == 0 within 60s; cut client -> node4; cut client -> node5");
      lab.ok("get -r /d got; get /d/coded part --range 100-199; put file /d/new");
      assertThat(lab.path("got/copies")).hasSameBinaryContentAs(file);
      assertThat(lab.path("got/coded")).hasSameBinaryContentAs(file);
      assertThat(lab.path("part"))
          .hasBinaryContent(Arrays.copyOfRange(Files.readAllBytes(file), 100, 200));
    }
  }

  @Test
  void anAppendOutgrowsSmallChunksOnASlowLink() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.bigFile("start", 64 << 10);
      lab.bigFile("middle", (8 << 20) - (64 << 10) - 1);
      lab.ok(
          "up basic; mkdir /v; policy /v --versions 2; put start /v/f; append --text a /v/f; append middle /v/f --timeout 60s");
      assertThat(lab.result("append").fields().get("chunks")).isEqualTo(128);
      lab.ok("slow client <-> all 70ms; append --text b /v/f");
      assertThat(lab.result("append").fields().get("chunks")).isEqualTo(2);
    }
  }

  @Test
  void aBackupContinuesAfterAFolderWasRemovedOrReplaced() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up basic; mkdir /a; mkdir /b; mkdir /c; put --text one /c/f; hold List");
      var backup = CompletableFuture.supplyAsync(() -> lab.run("get -r / backup"));
      await().until(() -> !lab.view().heldMessages().held().isEmpty());
      var root = lab.view().heldMessages().held();
      lab.ok("deliver client -> node1");
      await()
          .until(
              () -> lab.view().heldMessages().held(),
              held -> !held.isEmpty() && !held.equals(root));
      lab.ok("rm -r /a; rm -r /b; put --text file /b; heal");
      assertThat(backup.get().message()).startsWith("2 entries were not copied (/");
      assertThat(lab.path("backup/c/f")).hasContent("one");
    }
  }
}
