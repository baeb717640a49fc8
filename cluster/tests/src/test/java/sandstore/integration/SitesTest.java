// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusRuntimeException;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.client.Call;
import sandstore.client.Progress;
import sandstore.lab.reply.CommandResult;
import sandstore.proto.PlanUploadRequest;
import sandstore.proto.Policy;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;

/** Two data sites and a witness, on real processes. */
@Tag("slow")
final class SitesTest {
  @TempDir Path folder;

  @Test
  void sitesKeepTheirPromises() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      for (String wrong :
          List.of(
              "replicated --sites 2+1",
              "--sites 2",
              "--sites 2+2 --witness site2",
              "--sites 2+2 --rtt 1s",
              "--sites 2+2+1 --rtt 5,40ms",
              "--sites 2+2 --replicas 1",
              "--rtt 5ms")) {
        assertThat(lab.run("up " + wrong).status()).as(wrong).isEqualTo(2);
      }
      lab.ok(
          "up raft --sites 2+2+1 --witness site3 --rtt 10ms; sample 1MiB a.bin; sample 8MiB b.bin");
      aChunkCrossesOnceAndIsReadAtHome(lab);
      theLeaderRefusesACommitInOneSite(lab);
      equalFilesAreStoredOnce(lab);
      aDeadSiteLeavesTheSafeVersion(lab);
      aNodeWithAnOldPolicyMakesNoPlan(lab);
    }
  }

  private static void aNodeWithAnOldPolicyMakesNoPlan(TestLab lab) throws InterruptedException {
    lab.ok("transfer node1; cut node1 -> node5; policy /late --compress");
    var request =
        PlanUploadRequest.newBuilder()
            .setPath("/late/g")
            .setUpload("0".repeat(16))
            .setPolicy(Policy.getDefaultInstance())
            .setSeenIndex(
                lab.cluster().client().stat("/late", Call.DEFAULT).getStamp().getAppliedIndex())
            .build();
    assertThatThrownBy(() -> lab.cluster().calls().files(NodeId.of(5)).planUpload(request))
        .isInstanceOf(StatusRuntimeException.class);
  }

  private static long crossed(TestLab lab) {
    lab.cluster().settle();
    return lab.view().siteState().bytes();
  }

  private static void aChunkCrossesOnceAndIsReadAtHome(TestLab lab) {
    lab.ok(
        "put a.bin /a; get /a copy1; sites --client site2; get /a copy2; sites --client site1; heal");
    assertThat(crossed(lab)).isEqualTo(1 << 20);
    assertThat(lab.view().sites().rttMillis("site1", "site2")).isEqualTo(10);
    assertThat(lab.run("policy / --code 3+2").hint()).contains("--code 2+2");
    assertThat(lab.run("policy / --code 2+2 --async").status()).isEqualTo(2);
    assertThat(lab.awaitQuiet().node(NodeId.of(3)).orElseThrow().chunks()).isZero();
  }

  /**
   * The folder becomes synchronous between the upload and the commit, so the client cannot know.
   */
  private static void theLeaderRefusesACommitInOneSite(TestLab lab) {
    lab.ok("mkdir /late; policy /late --async");
    Progress switching =
        new Progress() {
          @Override
          public void moved(long bytes, long total, String detail) {}

          @Override
          public void stored(int copies) {
            lab.ok("policy /late --no-async");
          }
        };
    assertThatThrownBy(() ->
            lab.cluster()
                .client()
                .put(
                    new ByteArrayInputStream(new byte[9]),
                    9,
                    "/late/f",
                    null,
                    Call.DEFAULT,
                    switching))
        .isInstanceOf(DefiniteFailure.class)
        .hasMessageContaining("would not survive the loss of a site");
  }

  private static void equalFilesAreStoredOnce(TestLab lab) throws Exception {
    lab.ok("mkdir /d; policy /d --dedup --code 2+2 --compress");
    ExecutorService clients = Executors.newCachedThreadPool();
    try {
      for (var put :
          IntStream.range(0, 6)
              .mapToObj(i -> clients.submit(() -> lab.ok("put a.bin /d/f" + i)))
              .toList()) {
        put.get();
      }
    } finally {
      clients.shutdownNow();
    }
    long before = crossed(lab);
    lab.ok("put a.bin /d/later; du /d");
    assertThat(crossed(lab)).isEqualTo(before);
    assertThat(lab.result("du").fields().get("storedBytes")).isEqualTo(2L << 20);
    Files.copy(lab.path("a.bin"), Files.createDirectory(lab.path("tree")).resolve("a"));
    lab.ok("put -r tree /d; get -r /d/tree back");
    assertThat(lab.path("back/a")).hasSameBinaryContentAs(lab.path("a.bin"));
    lab.ok("corrupt site1 /d/f0; corrupt node2 /d/f0; put a.bin /d/sound");
    assertThat(lab.result("put").fields()).doesNotContainKey("shared");
    lab.ok("policy /d --convert; get /d/f3 copy3");
    assertThat(lab.path("copy3")).hasSameBinaryContentAs(lab.path("a.bin"));
    assertThat(lab.result("policy").fields().get("storedBytes")).isEqualTo(2L << 20);
  }

  private static void aDeadSiteLeavesTheSafeVersion(TestLab lab) {
    lab.ok("mkdir /fast; policy /fast --async; put a.bin /fast/f; wait lagChunks == 0 within 30s");
    lab.ok("sites --bandwidth 64KiB; put b.bin /fast/f; put b.bin /fast/new; kill site1");
    lab.ok("wait lagChunks == 2 within 30s; sites --client site2 --bandwidth off");
    assertThat(lab.result("sites").fields().get("unavailableFiles")).isEqualTo(2L);
    CommandResult refused = lab.run("put a.bin /refused");
    assertThat(refused.status()).isOne();
    assertThat(refused.message()).contains("--async");
    lab.ok("restore /fast --safe; get /fast/f copy4; put a.bin /fast/more; get /a copy5");
    assertThat(lab.path("copy4")).hasSameBinaryContentAs(lab.path("a.bin"));
    lab.ok(
        "start site1; wait lagChunks == 0 && underReplicated == 0 within 60s; get /fast/f copy6 --version 2");
    assertThat(lab.path("copy6")).hasSameBinaryContentAs(lab.path("b.bin"));
  }

  @Test
  @Tag("prove")
  void theLeaderReturnsHomeAlsoAfterARestart() {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok(
          "up raft --sites 1+1+1; sites --home site2; down; up; wait leader == 'node2' within 60s");
      assertThat(lab.view().sites().proto().getHome()).isEqualTo("site2");
    }
  }
}
