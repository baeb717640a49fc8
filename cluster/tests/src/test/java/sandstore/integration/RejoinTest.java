package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.wire.NodeId;

/** The guarantee "rejoin": a node returns with a disk that differs from the metadata. */
@Tag("slow")
class RejoinTest {
  private static final int HEARTBEATS = 6;

  @TempDir private Path folder;

  @Test
  void aReturningNodeCatchesUpAndThenComparesItsChunks() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft; transfer node1; repair --grace 10m");
      lab.awaitHeartbeats();
      lab.ok("put --text kept /kept; put --text removed /removed");
      lab.ok("wait nodes.all(n, n.files == 2 && n.chunks == 2) within 60s");
      lab.ok("stop node3; corrupt node3 /kept --how delete; rm /removed");

      // Node3 learns the leader's index in its first Report, but cannot apply that far.
      lab.ok("hold AppendEntries node1 -> node3; hold Report node3 -> node1; start node3");
      lab.ok("wait held.exists(h, h.kind == 'Report') within 60s; deliver Report");
      deliverHeartbeats(lab);
      lab.ok("expect node('node3').appliedIndex < node('node1').appliedIndex");
      // A node counts its orphans when it has compared its disk. Until then it only asks again.
      assertThat(lab.lab().view().repairState().orphans()).doesNotContainKey(NodeId.of(3));

      lab.ok("heal");

      await().untilAsserted(() -> assertThat(Copies.of(lab, List.of("/kept")).get(0)).hasSize(3));
      lab.ok("wait node('node3').files == 1 && node('node3').chunks == 1 within 60s");
      await().until(() -> lab.lab().view().repairState().orphans().containsKey(NodeId.of(3)));
      lab.ok("get /kept copy --from node3");
      assertThat(lab.path("copy")).hasContent("kept");
    }
  }

  /** Gives the node's repair thread several turns. */
  private static void deliverHeartbeats(TestLab lab) {
    lab.ok("hold Heartbeat node1 -> node3");
    for (int i = 0; i < HEARTBEATS; i++) {
      lab.ok("wait held.exists(h, h.kind == 'Heartbeat') within 60s");
      lab.ok("deliver Heartbeat");
    }
  }
}
