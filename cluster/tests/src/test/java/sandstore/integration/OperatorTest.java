// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.chaos.soak.OperatorTrial;
import sandstore.lab.chaos.soak.SoakFolder;
import sandstore.lab.output.OutputFolder;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.reply.CommandResult;

/** No command of an operator leaves a file less safe than it must be, on real nodes. */
@Tag("slow")
final class OperatorTest {
  @TempDir Path folder;

  @Test
  void aRemovalKeepsTheLastSoundCopyAndTheNumberOfCopies() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft; put --text only /f; wait nodes.all(n, n.chunks == 1) within 60s");
      lab.ok("corrupt node1 /f; corrupt node2 /f; disk node1,node2 full");

      CommandResult refused = lab.run("member remove node3"); // no node has noticed the damage yet
      assertThat(refused.status()).isEqualTo(2);
      assertThat(refused.message())
          .contains("make 1 chunk unreadable", "2 other copies are damaged");
      // The damaged copies free a few bytes, so either disk may count as full or not.
      lab.ok("wait underReplicated == 1 within 60s; drain node3 --force");
      assertThat(
              lab.cluster()
                  .await(
                      view ->
                          view.repairState().underWay().stream()
                              .anyMatch(work -> work.what().equals("drain node3")),
                      Duration.ofMinutes(1)))
          .isTrue();
      lab.ok("expect !('node3' in drained); chunks");
      assertThat(lab.result("chunks").fields().get("promises").toString())
          .contains("survivesNodes=0");

      lab.ok("heal; wait 'node3' in drained within 60s; member remove node3");
      assertThat(lab.result("member").fields().get("warnings").toString())
          .contains("less safe now", "any one node", "only 2 nodes");
      lab.ok("member add; down; up; put --text new /new; status");
      assertThat(lab.result("status").fields().get("copies")).isEqualTo(3);
      lab.ok("wait nodes.all(n, n.chunks == 2) within 60s");
    }
  }

  @Test
  void theNumberOfCopiesRisesOnlyIfAskedAndNoWeakerFileReplacesAnother() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok(
          "up raft --replicas 2; put --text safe /f; mkdir /one; policy /one --copies 1; put --text weak /one/f");
      assertThat(lab.run("copies 1").status()).isEqualTo(2);
      assertThat(lab.run("copies 4").status()).isEqualTo(2);
      lab.ok("copies 3; wait underReplicated == 0 && nodes.all(n, n.chunks >= 1) within 60s");
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() ->
              assertThat(Copies.of(lab, List.of("/f")))
                  .allSatisfy(nodes -> assertThat(nodes).hasSize(3)));

      for (String line : List.of("cp /one/f /f", "cp /one/f /", "mv --replace /one/f /f")) {
        CommandResult refused = lab.run(line);
        assertThat(refused.status()).as(line).isEqualTo(2);
        assertThat(refused.message())
            .contains("/f tolerates 2 node failures", "tolerates no node failure");
      }
      lab.ok("cp /one/f /other; cp /f /one/g; mv --replace /one/f /one/g; cp /other /f --force");
    }
  }

  @Test
  void withSitesAWriteOutlivesItsOnlyNodeInTheSecondSite() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up raft --sites 2+2+1 --witness site3 --rtt 4ms --pace slow; drain node5");
      lab.awaitHeartbeats();
      lab.ok("hold CommitFile client -> all; put --text both /f --timeout 2m &");
      lab.ok(
          "wait held.size() > 0 within 60s; drain node5 --off; kill node2; heal; wait job 1 within 2m");
      assertThat(Copies.of(lab, List.of("/f")))
          .singleElement()
          .satisfies(nodes -> assertThat(nodes).contains("node5"));
    }
  }

  @Test
  void aSeedOfTheModelRunsOnProcesses() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      OperatorTrial.Finding finding =
          new OperatorTrial(
                  lab.lab(),
                  Long.getLong("seed", 3),
                  new SoakFolder(
                      new OutputFolder(
                          folder.resolve("soak"), false, new PathRedactor(List.of(), List.of())),
                      lab.lab().home()))
              .run();
      assertThat(finding.violation()).isEmpty();
      assertThat(finding.judged()).isPositive();
    }
  }
}
