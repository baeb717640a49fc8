package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guarantee "corrupt copies": the checksum in the metadata decides, not a vote of replicas. */
@Tag("slow")
class CorruptMajorityTest {
  @TempDir private Path folder;

  @Test
  void twoEqualForgeriesAreRepairedFromTheOneIntactReplica() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft");
      lab.awaitHeartbeats();
      lab.ok("put --text original /f; wait nodes.all(n, n.chunks == 1) within 60s");
      lab.ok("corrupt node1 /f --how forge");
      Object first = lab.result("corrupt").fields().get("places");
      lab.ok("corrupt node2 /f --how forge");
      assertThat(lab.result("corrupt").fields().get("places")).isEqualTo(first);

      lab.ok("scrub now");

      assertThat(lab.result("scrub").fields().get("damaged")).isEqualTo(2L);
      await().untilAsserted(() -> assertThat(Copies.of(lab, List.of("/f")).get(0)).hasSize(3));
      for (String node : List.of("node1", "node2", "node3")) {
        lab.ok("get /f copy-of-" + node + " --from " + node);
        assertThat(lab.path("copy-of-" + node)).hasContent("original");
      }
    }
  }
}
