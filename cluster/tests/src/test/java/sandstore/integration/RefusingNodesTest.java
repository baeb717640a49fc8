// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.wire.NodeId;
import sandstore.wire.member.NodeAbilities;
import sandstore.wire.member.NodeCondition;

/** Nodes that run, but accept no chunks or cannot read them. */
@Tag("slow")
final class RefusingNodesTest {
  @TempDir Path folder;

  @Test
  void aPutWaitsUntilThePrimaryHasMissedItsDeadBackups() throws InterruptedException {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up replicated --pace slow; wait leader == 'node1' within 30s");
      lab.awaitHeartbeats();
      lab.ok("kill node2 node3; put --text alone /a --timeout 60s; get /a copy");
      assertThat(lab.path("copy")).hasContent("alone");
    }
  }

  @Test
  void theOnlyCopiesOnAQuarantinedNodeAreSavedAndItGetsNoNewOnes() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft --replicas 1; drain node1; drain node2; wait drained.size() == 2 within 60s");
      lab.ok("put --text only /only; drain node1 --off; drain node2 --off");
      lab.awaitQuiet();
      lab.ok("stop node3; corrupt node3 log");
      lab.run("start node3");
      lab.ok("wait node('node3').process == 'quarantined' within 60s");
      lab.ok("repeat --quiet 10 put --text new /f$i");

      lab.ok("drain node3; expect node('node3').chunks == 1");

      lab.ok("stop node3; cat /only; wipe node3; start node3");
      assertThat(lab.awaitQuiet().abilities().values()).allMatch(NodeAbilities::acceptsChunks);
    }
  }

  @Test
  void aFailedPutNamesItsCausesAndARestartEndsAFailedFsync() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft; disk node2 fsync; put --text one /f; heal");
      await()
          .until(
              () -> lab.cluster().view().abilities(NodeId.of(2)).has(NodeCondition.FSYNC_FAILED));

      assertThat(lab.run("drain node3").message()).contains("all writes would fail");
      lab.ok("drain node3 --force");
      await()
          .untilAsserted(() ->
              assertThat(lab.run("put --text two /g").message())
                  .contains(
                      "only node1 accepts chunks (node2 needs a restart after a failed fsync; node3 is draining)"));

      lab.ok("restart node2");
      await().untilAsserted(() -> lab.ok("put --text two /g"));
    }
  }

  @Test
  void aReplicaCountsAgainWhenItsReadErrorHasPassed() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up basic; put --text intact /f");
      lab.awaitQuiet();
      lab.ok("disk node1 fail");
      lab.run("scrub now");
      lab.ok("wait underReplicated == 1 within 60s");

      lab.ok("heal; wait underReplicated == 0 within 60s; cat /f");
    }
  }
}
