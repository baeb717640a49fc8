package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.event.EventLog;
import sandstore.lab.event.LabEvent;

/** A learner learns the health of other nodes from the leader, and checks it itself without one. */
@Tag("slow")
final class LearnerHeartbeatsTest {
  @TempDir Path folder;

  @Test
  void aLearnerReliesOnTheLeaderOnlyWhileItHearsOne() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up raft --nodes 7");
      lab.awaitHeartbeats();
      await()
          .atMost(Duration.ofSeconds(60))
          .untilAsserted(() -> assertThat(recentPeersOfNode7(lab)).containsOnly(lab.leader()));

      lab.ok("kill node6; wait health['node7']['node6'] == 'dead' within 60s");
      lab.ok("start node6; wait health['node7']['node6'] == 'alive' within 60s");

      String leader = lab.leader();
      lab.ok("cut node6 -> " + leader);
      await()
          .atMost(Duration.ofSeconds(60))
          .until(() -> recentPeersOfNode7(lab).contains("node6") || !lab.leader().equals(leader));
      lab.ok("wait health['node7']['node6'] == 'alive' within 60s; heal");

      lab.ok("partition node1,node2,node3,node4,node5 | node6,node7");
      lab.ok(
          "wait health['node7']['node4'] == 'dead' && health['node7']['node5'] == 'dead' && health['node7']['node6'] == 'alive' within 60s");
    }
  }

  /** The nodes that node7 has exchanged messages with, among the last 500 events. */
  private static List<String> recentPeersOfNode7(TestLab lab) {
    EventLog log = lab.cluster().events();
    return log.after(log.last() - 500, 500).stream()
        .map(LabEvent::event)
        .filter(e -> e.getNode().equals("node7"))
        .map(e -> e.getRpcSent().getTo() + e.getRpcReceived().getFrom())
        .filter(peer -> !peer.isEmpty())
        .toList();
  }
}
