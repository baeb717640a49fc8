// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.wire.clock.BreakpointHit;
import sandstore.wire.clock.ClusterClock;

/** Breakpoints in the topologies without Raft. */
@Tag("slow")
class BreakpointsTest {
  @TempDir Path home;

  private static String awaitHit(TestLab lab) {
    ClusterClock clock = lab.cluster().clock();
    BreakpointHit hit = await().until(() -> clock.state().hit(), Objects::nonNull);
    return hit.node() + " " + hit.detail();
  }

  @Test
  void aSingleNodeStopsAtACommitAndTheNextStartHasARunningClock() {
    try (TestLab lab = new TestLab(home)) {
      lab.ok("up basic; mkdir /a; clock until commit; mkdir /b &");
      assertThat(awaitHit(lab)).startsWith("node1 committed entry ");
      await()
          .until(() ->
              lab.view().heldMessages().held().stream()
                  .anyMatch(held -> held.message().getReply()));

      lab.ok("restart node1; down; up; ls /b");
      assertThat(lab.cluster().clock().state().isNormal()).isTrue();
    }
  }

  @Test
  void aPrimaryStopsAtACommitAndABackupAtItsTakeover() throws InterruptedException {
    try (TestLab lab = new TestLab(home)) {
      lab.ok("up replicated --nodes 2 --pace slow; mkdir /a; clock until commit; mkdir /b &");
      String primary = lab.leader();
      assertThat(awaitHit(lab)).startsWith(primary + " committed entry ");

      lab.ok("kill " + primary + "; clock until election");
      assertThat(awaitHit(lab)).doesNotStartWith(primary).contains("took over as primary");
    }
  }
}
