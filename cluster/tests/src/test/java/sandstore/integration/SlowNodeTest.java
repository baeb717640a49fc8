package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.client.Call;
import sandstore.client.Progress;
import sandstore.proto.Event;
import sandstore.proto.ReplicaOutcome;
import sandstore.wire.NodeId;

/**
 * A node whose heartbeats are as quick as ever, but for which clients wait: all believe it alive.
 */
@Tag("slow")
final class SlowNodeTest {
  private static final Duration BOUND = Duration.ofSeconds(60);

  @TempDir Path folder;

  /** The 256 chunks need 25 s at this rate, and the default timeout of this file is 19 s. */
  @Test
  @Tag("prove")
  void aSlowPutFailsOnlyIfTheUserLimitsItsTime() {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up raft --chunk-size 64KiB; disk all limit 10; sample 16MiB a.bin");
      lab.ok("put a.bin /a; get /a copy");
      assertThat(lab.path("copy")).hasSameBinaryContentAs(lab.path("a.bin"));

      assertThat(lab.run("put a.bin /b --timeout 5s").message()).contains("5 s");
      assertThat(lab.run("stat /b").message()).isEqualTo("no such file or folder: /b");
    }
  }

  @Test
  void aSlowNodeGetsNoChunksAndNoReadsUntilItRecovers() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft");
      String leader = lab.leader();
      NodeId slow =
          lab.view().nodes().keySet().stream()
              .filter(n -> !n.name().equals(leader))
              .findFirst()
              .orElseThrow();
      List<String> files;
      try (BackgroundWriter storing = new BackgroundWriter(lab)) {
        storing.more(25);
        files = storing.acknowledged();
        lab.ok("slow client <-> " + slow + " 800ms");
        assertThat(lab.cluster().await(v -> v.slow(slow), BOUND)).isTrue();
      }
      lab.ok("put --text quick /quick");
      assertThat(chainOfPut(lab)).hasSize(2).doesNotContain(slow.name());

      // The client learns the verdict with its next report, so the first reads can still be slow.
      await()
          .atMost(BOUND)
          .untilAsserted(() -> assertThat(sources(lab, files)).doesNotContain(slow.name()));

      lab.ok("heal");
      assertThat(lab.cluster().await(v -> !v.slow(slow), BOUND)).isTrue();
      await()
          .atMost(BOUND)
          .untilAsserted(() -> {
            lab.ok("put --text all /quick");
            assertThat(replicas(lab)).hasSize(3);
          });
    }
  }

  /** Reads files of one chunk, and returns the node that sent each. */
  private static List<String> sources(TestLab lab, List<String> files) throws Exception {
    List<String> nodes = new CopyOnWriteArrayList<>();
    Progress progress =
        (bytes, total, detail) -> nodes.add(detail.substring(detail.lastIndexOf(' ') + 1));
    for (String file : files) {
      lab.cluster()
          .client()
          .get(file, OutputStream.nullOutputStream(), Optional.empty(), Call.DEFAULT, progress);
    }
    assertThat(nodes).hasSameSizeAs(files).allMatch(name -> name.startsWith("node"));
    return nodes;
  }

  /** The nodes to which the first put of /quick has written. Repair may add another at once. */
  private static List<String> chainOfPut(TestLab lab) {
    Predicate<Event> done = event -> event.getOperationOk().getPath().equals("/quick");
    await().until(() -> events(lab).anyMatch(done));
    return events(lab)
        .takeWhile(done.negate())
        .filter(Event::hasChunkWritten)
        .toList()
        .getLast()
        .getChunkWritten()
        .getReplicasList()
        .stream()
        .map(ReplicaOutcome::getNode)
        .toList();
  }

  private static Stream<Event> events(TestLab lab) {
    return lab.cluster().events().snapshot().available().map(at -> at.event());
  }

  /** Of the one chunk of /quick. */
  private static List<String> replicas(TestLab lab) {
    lab.ok("chunks /quick");
    List<?> placement = (List<?>) lab.result("chunks").fields().get("placement");
    List<?> replicas = (List<?>) ((Map<?, ?>) placement.get(0)).get("replicas");
    return replicas.stream().map(String::valueOf).toList();
  }
}
