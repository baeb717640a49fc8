package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.chaos.nemesis.NodeRecovery;
import sandstore.proto.ConfigureRequest;
import sandstore.wire.NodeId;

/**
 * A change of the members stopped halfway. Recovery must add the node to the group; a restart alone
 * would leave it without the log.
 */
@Tag("slow")
final class NodeRecoveryTest {
  @TempDir Path folder;

  @Test
  void anInterruptedRejoinIsFinished() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft; transfer node1; stop node3; wipe node3; isolate node3");
      lab.ok("start node3 &");
      lab.ok("wait 'node3' in learners within 30s");
      lab.ok("cancel 1; heal");

      assertThat(lab.view().voters()).hasSize(2);
      assertThat(NodeRecovery.recover(lab.lab(), lab.cluster(), Duration.ofSeconds(60))).isTrue();
      assertThat(lab.view().voters()).hasSize(3);
    }
  }

  /** {@code member remove} stops at this point if a put has just placed a replica on the node. */
  @Test
  void aHalfRemovedLearnerGetsTheLogAgain() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft --nodes 6; wait 'node6' in learners within 30s");
      var remove =
          ConfigureRequest.newBuilder()
              .setStep(ConfigureRequest.Step.REMOVE)
              .setNode("node6")
              .setGeneration(1);
      lab.cluster()
          .calls()
          .members(new NodeId(lab.leader()), Duration.ofSeconds(30))
          .configure(remove.build());
      lab.ok("wait learners.size() == 0 within 30s; kill node6; mkdir /later");
      lab.ok("start node6; kill node6");
      assertThat(String.join(" ", lab.result("start").text()))
          .contains("does not receive the log", "member add node6");
      long committed = lab.view().leader().orElseThrow().commitIndex();

      assertThat(NodeRecovery.recover(lab.lab(), lab.cluster(), Duration.ofSeconds(60))).isTrue();

      NodeId node = NodeId.of(6);
      assertThat(lab.view().leader().orElseThrow().learners()).containsExactly(node);
      assertThat(lab.view().node(node).orElseThrow().appliedIndex())
          .isGreaterThanOrEqualTo(committed);
    }
  }
}
