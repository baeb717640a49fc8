// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.LongForm;
import sandstore.TestNodes;
import sandstore.client.Call;
import sandstore.client.Progress;
import sandstore.client.Range;
import sandstore.proto.ChunkRef;
import sandstore.proto.StatChunksRequest;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ChunkRefs;

/** A folder of 3+2 on real nodes, which die, lie, leave and join. */
@Tag("slow")
@LongForm
final class ErasureCodingTest {
  private static final int CHUNK = 256 << 10;

  @TempDir Path folder;

  @Test
  void codedFilesSurviveAnyTwoNodesAndAreRepaired() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok(
          "up raft --nodes 5; repair --grace 1s; mkdir /c; policy /c --code 3+2 --chunk-size 256KiB");
      lab.awaitHeartbeats();
      byte[] bytes = new byte[5 * CHUNK + 1000];
      new Random(1).nextBytes(bytes);
      lab.ok("put " + Files.write(lab.path("file"), Arrays.copyOf(bytes, 4 * CHUNK + 7)) + " /c/f");
      lab.ok(
          "append "
              + Files.write(
                  lab.path("rest"), Arrays.copyOfRange(bytes, 4 * CHUNK + 7, bytes.length))
              + " /c/f");
      lab.ok("mv /c/f /f");
      awaitAllFragments(lab);
      assertThat(chunks(lab)).extracting(ChunkRef::getData).containsExactly(3, 3, 3, 3, 3, 1);
      requireBytes(lab, bytes);
      assertThat(lab.run("drain node2").message()).contains("no other live node is free");
      assertThat(lab.run("get /f " + lab.path("copy") + " --from node1").message())
          .contains("no single node");

      forgedFragmentsAreFound(lab, bytes);
      deadNodesAreReadAround(lab, bytes);
      fragmentsMoveToANewNode(lab, bytes);

      lab.ok("rm /f; wait nodes.all(n, n.chunks == 0) within 60s");
    }
  }

  private void forgedFragmentsAreFound(TestLab lab, byte[] bytes) throws Exception {
    ChunkRef first = chunks(lab).get(0);
    String id = " " + ChunkKey.of(first.getId());
    lab.ok("corrupt " + first.getReplicas(0) + id + " --how forge");
    lab.ok("corrupt " + first.getReplicas(3) + id + " --how forge");
    assertThat(Arrays.equals(read(lab, Range.WHOLE), bytes)).isTrue();
    lab.ok("scrub now");
    assertThat(lab.result("scrub").fields().get("damaged")).isEqualTo(0L);
    lab.ok("scrub --parity");
    assertThat(lab.result("scrub").fields().get("damaged")).isEqualTo(2L);
    awaitAllFragments(lab);
    lab.ok("corrupt " + first.getReplicas(1) + id);
    requireBytes(lab, bytes);
    awaitAllFragments(lab);
    lab.ok("scrub --parity");
    assertThat(lab.result("scrub").fields().get("damaged")).isEqualTo(0L);
  }

  /** The fragments rotate, so two dead nodes take other positions from each chunk. */
  private void deadNodesAreReadAround(TestLab lab, byte[] bytes) throws Exception {
    String leader = lab.leader();
    List<String> others =
        lab.cluster().nodes().stream().map(NodeId::name).filter(n -> !n.equals(leader)).toList();
    lab.ok("kill " + others.get(0) + "; metrics");
    assertThat(lab.result("metrics").text())
        .filteredOn(line -> line.contains("does not answer"))
        .hasSize(1);
    lab.ok("put " + Files.write(lab.path("file"), bytes) + " /c/g; mv --replace /c/g /f");
    assertThat(lab.result("put").fields().get("survivesNodes")).isEqualTo(1);
    lab.ok("start " + others.get(0));
    awaitAllFragments(lab);
    String silence = TestNodes.usesProcesses() ? "pause " : "cut client <-> ";
    lab.ok("kill " + others.get(1) + "; " + silence + others.get(2));
    requireBytes(lab, bytes);
    lab.ok("kill " + others.get(2) + "; heal");
    assertThat(lab.run("put " + lab.path("file") + " /c/h").message())
        .contains("3+2 needs 4")
        .containsAnyOf("nothing was stored", "the file was not written");
    lab.ok("start " + others.get(1) + "," + others.get(2));
  }

  private void fragmentsMoveToANewNode(TestLab lab, byte[] bytes) throws Exception {
    lab.ok("member add; wait nodes.size() == 6 within 60s");
    lab.awaitHeartbeats();
    // A put leaves orphans if it fails before the leader knows of the dead nodes.
    lab.ok("gc now --older 1ms");
    lab.ok("drain node2; wait 'node2' in drained && node('node2').chunks <= 1 within 60s");
    assertThat(chunks(lab).subList(0, 5))
        .allSatisfy(c -> assertThat(c.getReplicasList()).contains("node6").doesNotContain("node2"));
    lab.ok("drain node2 --off; rebalance now; wait node('node2').chunks > 1 within 60s");
    awaitAllFragments(lab);
    requireBytes(lab, bytes);
  }

  private static void awaitAllFragments(TestLab lab) {
    await("each listed node has its fragment")
        .untilAsserted(() -> {
          for (ChunkRef chunk : chunks(lab)) {
            assertThat(ChunkRefs.nodes(chunk)).hasSize(chunk.getData() + chunk.getParity());
            for (String node : chunk.getReplicasList()) {
              var request =
                  StatChunksRequest.newBuilder().addIds(ChunkRefs.idOn(chunk, node)).build();
              assertThat(
                      ChunkRefs.isSound(
                          chunk,
                          lab.cluster()
                              .calls()
                              .chunks(new NodeId(node))
                              .stat(request)
                              .getStates(0)))
                  .isTrue();
            }
          }
        });
  }

  private static List<ChunkRef> chunks(TestLab lab) throws InterruptedException {
    return lab.cluster().client().manifest("/f", Call.DEFAULT).getManifest().getChunksList();
  }

  private static void requireBytes(TestLab lab, byte[] bytes) throws InterruptedException {
    assertThat(Arrays.equals(read(lab, Range.WHOLE), bytes)).isTrue();
    for (int from : new int[] {CHUNK / 3 - 5, CHUNK - 5, 5 * CHUNK - 5}) {
      assertThat(read(lab, new Range(from, 10)))
          .isEqualTo(Arrays.copyOfRange(bytes, from, from + 10));
    }
  }

  private static byte[] read(TestLab lab, Range range) throws InterruptedException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Call patient = new Call(Optional.empty(), Duration.ofSeconds(60), false);
    lab.cluster().client().getRange("/f", range, bytes, Optional.empty(), patient, Progress.NONE);
    return bytes.toByteArray();
  }
}
