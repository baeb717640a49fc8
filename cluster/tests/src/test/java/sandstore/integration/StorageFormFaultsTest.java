// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.client.Call;
import sandstore.client.Progress;
import sandstore.client.Range;
import sandstore.proto.ChunkRef;
import sandstore.proto.Manifest;
import sandstore.wire.chunk.ChunkKey;

/** Forged replicas and refused conversions, for the ways to store a file. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class StorageFormFaultsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Call PATIENT = new Call(Optional.empty(), TIMEOUT, false);
  private static TestLab lab;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    lab = TestLab.withoutElections(folder);
    lab.ok("up raft --pace slow --chunk-size 256KiB; transfer node1; sample 2MiB small; mkdir /d");
    lab.awaitHeartbeats();
    Files.writeString(lab.path("tail"), "tail");
    lab.bigFile("large", 17 << 20);
  }

  @AfterEach
  void removingTheFilesLeavesNoChunk() {
    lab.ok("heal all; rm -r /d; mkdir /d; wait nodes.all(n, n.chunks == 0) within 30s");
  }

  @AfterAll
  static void stop() {
    lab.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--copies 3", "--compress", "--code 2+1", "--code 2+1 --compress"})
  void noReaderGetsTheBytesOfAForgedReplica(String form) throws Exception {
    byte[] bytes = Files.readAllBytes(lab.path("large"));
    lab.ok("put large /d/f --chunk-size 32MiB " + form);
    Manifest file = manifest("/d/f");
    ChunkRef chunk = file.getChunks(0);
    lab.ok("corrupt " + chunk.getReplicas(0) + " " + ChunkKey.of(chunk.getId()) + " --how forge");

    var client = lab.cluster().client();
    byte[] streamed = client.objects(TIMEOUT).stream(file, Range.WHOLE).readAllBytes();
    assertThat(Arrays.mismatch(streamed, bytes)).isEqualTo(-1);
    var range = new ByteArrayOutputStream();
    client.getRange("/d/f", new Range(1, 20), range, Optional.empty(), PATIENT, Progress.NONE);
    assertThat(range.toByteArray()).isEqualTo(Arrays.copyOfRange(bytes, 1, 21));
    lab.ok("get /d/f copy");
    assertThat(Files.mismatch(lab.path("copy"), lab.path("large"))).isEqualTo(-1);
    lab.ok("append tail /d/f; get /d/f copy");
    assertThat(Files.mismatch(lab.path("copy"), lab.path("large"))).isEqualTo(bytes.length);
  }

  /** It runs first, because a full disk would find room in the trash of the other tests. */
  @Test
  @Order(1)
  void aFullDiskEndsAConversionAfterOneUpload() throws Exception {
    lab.ok("put small /d/f; disk node2 full");
    AtomicInteger fragments = new AtomicInteger();
    AutoCloseable listening =
        lab.lab()
            .listen((e, view) -> {
              if (e.event().getNode().equals("node1")
                  && e.event().getChunkStored().getId().getFragment() > 0) {
                fragments.incrementAndGet();
              }
            });
    try (listening) {
      assertThat(failToConvert()).contains("1 file is not converted", "no room");
      collectLateFragments("node('node1').chunks == 8");
    }
    assertThat(fragments).hasValueBetween(1, 8);
    lab.ok("heal all; policy /d --convert");
    assertThat(manifest("/d/f").getChunks(0).getData()).isEqualTo(2);
    lab.ok("rm -r /d; mkdir /d");
    collectLateFragments("nodes.all(n, n.chunks == 0)");
  }

  @Test
  void aLostFileLeavesNoNewChunksAndBlocksNoOtherFile() throws Exception {
    lab.ok("put small /d/lost --copies 1; put small /d/sound");
    ChunkRef last = manifest("/d/lost").getChunks(7);
    lab.ok("corrupt " + last.getReplicas(0) + " " + ChunkKey.of(last.getId()));
    assertThat(failToConvert()).contains("1 file is not converted");
    assertThat(manifest("/d/sound").getChunks(0).getData()).isEqualTo(2);
    lab.ok("rm -r /d; mkdir /d");
    collectLateFragments("nodes.all(n, n.chunks == 0)");
  }

  /** Returns the error, after the conversion has had its own fragments marked as garbage. */
  private static String failToConvert() throws Exception {
    AtomicInteger marks = new AtomicInteger();
    AutoCloseable listening =
        lab.lab().listen((e, view) -> marks.addAndGet(e.event().hasGarbageMarked() ? 1 : 0));
    try (listening) {
      String error = lab.run("policy /d --code 2+1 --convert").message();
      await().atMost(TIMEOUT).until(() -> marks.get() > 0);
      return error;
    }
  }

  /**
   * A cancelled write can still end after that mark. Its fragment waits for the next collection.
   */
  private static void collectLateFragments(String condition) {
    await()
        .atMost(TIMEOUT)
        .pollInSameThread()
        .untilAsserted(() -> lab.ok("gc now --older 1ms; expect " + condition));
  }

  private static Manifest manifest(String path) throws InterruptedException {
    return lab.cluster().client().manifest(path, PATIENT).getManifest();
  }
}
