// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.client.Call;
import sandstore.client.Progress;
import sandstore.lab.view.NodeView;
import sandstore.proto.ManifestRequest;
import sandstore.proto.PlanUploadRequest;
import sandstore.proto.Policy;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.StoragePolicy;

/** Compression, copies, versions and conversion, through the commands and on real nodes. */
@Tag("slow")
final class PolicyTest {
  private static final String TEXT =
      IntStream.range(0, 30_000).mapToObj(i -> "line " + i + "\n").collect(Collectors.joining());

  @TempDir Path folder;

  @Test
  void aRestartKeepsCompressedSharedAndRemovedFiles() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up basic --chunk-size 64KiB; mkdir -p /d/empty");
      Path text = Files.writeString(lab.path("text"), TEXT);
      lab.ok("put " + text + " /d/a");
      mistakesLeaveTheFormatAsItIs(lab);

      lab.ok("stat /d/a");
      Map<String, ?> before = lab.result("stat").fields();
      lab.ok("policy /d --compress --versions 2 --chunk-size 100KiB --convert; stat /d/a");
      assertThat(lab.cluster().format().has(StoragePolicy.FORMAT)).isTrue();
      for (String field : List.of("etag", "version", "modifiedMillis", "sha256")) {
        assertThat(lab.result("stat").fields().get(field)).isEqualTo(before.get(field));
      }
      assertThat(lab.cluster().client().policies().usage("/d", Call.DEFAULT).getStoredBytes())
          .isLessThan(TEXT.length() / 3);
      lab.ok(
          "cp /d/a /b; append --text end /d/a; rm -r /d; down; up --chunk-size 64KiB; restore /d; stat /d/empty");
      assertThat(cat(lab, "/d/a")).isEqualTo(TEXT + "end");
      assertThat(cat(lab, "/d/a --version 1")).isEqualTo(TEXT);
      assertThat(cat(lab, "/b --range 102390-102409")).isEqualTo(TEXT.substring(102_390, 102_410));
      lab.ok("chunks /b");
      assertThat(String.join("\n", lab.result("chunks").text()))
          .contains("shared by 2 files and 1 older version");
      aClientOfTheFirstReleaseIsRefused(lab);

      lab.ok("rm -r --versions /d; why garbage");
      assertThat(String.valueOf(lab.result("why").fields().get("answer")))
          .contains("1 chunk became garbage", "4 chunks did not");
      assertThat(lab.run("restore /d").status()).isEqualTo(2);
      assertThat(cat(lab, "/b")).isEqualTo(TEXT);
      lab.ok("rm /b; wait nodes.all(n, n.chunks == 0) within 60s; check");
    }
  }

  @Test
  void aReaderGoesOnAfterAConversionHasReplacedItsChunks() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up replicated --chunk-size 64KiB");
      lab.ok("put " + Files.writeString(lab.path("text"), TEXT.repeat(3)) + " /a");
      ByteArrayOutputStream read =
          new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int offset, int length) {
              if (size() == 0) {
                lab.ok("policy / --compress --copies 1 --chunk-size 300KiB --convert");
                await()
                    .until(
                        () -> lab.view().running().stream().mapToLong(NodeView::chunks).sum() == 4);
              }
              super.write(bytes, offset, length);
            }
          };
      Call patient = new Call(Optional.empty(), Duration.ofSeconds(120), false);
      lab.cluster().client().get("/a", read, Optional.empty(), patient, Progress.NONE);
      assertThat(read.toString(StandardCharsets.UTF_8)).isEqualTo(TEXT.repeat(3));
    }
  }

  private static void mistakesLeaveTheFormatAsItIs(TestLab lab) {
    Map.of(
            "policy /d --code 3+2", "needs the topology raft",
            "policy /d --code 3", "2 to 10 data fragments",
            "policy /d --copies 2", "2 copies need 2 nodes, and the cluster has 1",
            "policy /d --versions 1001", "0 to 1000",
            "policy /d --chunk-size 1KiB", "64 KiB and 64 MiB",
            "policy /d/a --compress", "is a file",
            "put --text x /none/x --compress", "no such file or folder",
            "cp /none /b", "no such file or folder",
            "cp /d /b", "is a folder",
            "restore /d/a", "no folder keeps older versions")
        .forEach((line, reason) -> assertThat(lab.run(line).message()).as(line).contains(reason));
    lab.ok("policy /d; policy /d --default; ls --versions /d/a; rm --older /d/a");
    var unasked = Policy.newBuilder().setCompress(true).build();
    assertThatThrownBy(() -> lab.cluster().client().policies().set("/d", unasked, Call.DEFAULT))
        .hasMessageContaining("format 4");
    assertThat(lab.cluster().format().has(2)).isFalse();
  }

  /** Such a client sends these requests: it names neither forms nor a policy. */
  private static void aClientOfTheFirstReleaseIsRefused(TestLab lab) {
    var files = lab.cluster().calls().files(NodeId.of(1));
    assertThatThrownBy(() -> files.manifest(ManifestRequest.newBuilder().setPath("/b").build()))
        .hasMessageContaining("this client is too old");
    var plan =
        files.planUpload(
            PlanUploadRequest.newBuilder().setPath("/d/new").setUpload("0".repeat(16)).build());
    assertThat(plan.hasPolicy()).isFalse();
    assertThat(plan.getChunkSize()).isEqualTo(64 << 10);
  }

  private static String cat(TestLab lab, String what) {
    lab.ok("cat " + what);
    return String.valueOf(lab.result("cat").fields().get("text"));
  }
}
