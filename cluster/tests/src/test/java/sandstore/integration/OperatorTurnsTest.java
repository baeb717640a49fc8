// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.Job;
import sandstore.lab.reply.CommandResult;

/** Changes that overlap in time end as they would one after the other. */
@Tag("slow")
final class OperatorTurnsTest {
  /** Each takes one of three nodes out of service, so only one of two can be allowed. */
  private static final List<String> WITHDRAWALS = List.of("drain", "member remove");

  @TempDir private Path folder;

  @Test
  void theSecondChangeOfEachPairSeesTheFirst() {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft --replicas 2; transfer node1");
      for (String first : WITHDRAWALS) {
        lab.awaitQuiet();
        lab.ok("clock stop");
        Job allowed = start(lab, first + " node2");
        List<Job> later =
            Stream.concat(
                    WITHDRAWALS.stream().map(second -> second + " node3"),
                    first.equals("drain")
                        ? Stream.empty()
                        : Stream.of(
                            "copies 3",
                            "policy / --copies 3",
                            "policy / --code 2+1",
                            "transfer node2",
                            "drain node2",
                            "member remove node2"))
                .map(line -> start(lab, line))
                .toList();
        lab.ok("clock run; wait job " + allowed.number());
        for (Job job : later) {
          CommandResult result = lab.run("wait job " + job.number());
          assertThat(result.status())
              .as("%s after %s: %s", job.source(), first, result)
              .isEqualTo(2);
        }
        lab.ok("put --text a /a");
        if (first.equals("drain")) {
          lab.ok("drain node2 --off");
        }
      }
    }
  }

  @Test
  void hopelessTransfersAndCancelledChangesStopNoWrites() {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft; transfer node1");
      for (String fault :
          List.of(
              "isolate node3",
              "cut node1 -> node3",
              "slow node1 -> node3 10s",
              "disk node3 slow 10s",
              "kill node3")) {
        lab.ok(fault);
        assertThat(lab.run("transfer node3").message())
            .as(fault)
            .containsPattern("is (cut|dead|slower)");
        lab.ok(fault.contains("slow") ? "undo; put --text a /a" : "put --text a /a; undo");
      }

      long last = lab.awaitQuiet().leader().orElseThrow().lastIndex();
      lab.ok("hold raft; drain node2 &");
      lab.ok("wait node('node1').lastIndex > " + last + "; cancel 1; drain node3 &");
      assertThat(lab.run("wait job 1").status()).isEqualTo(3);
      assertThat(lab.run("heal; wait job 2").message()).contains("all writes would fail");
      lab.ok("put --text b /b");
    }
  }

  private static Job start(TestLab lab, String line) {
    lab.ok(line);
    Job job = Iterables.getLast(lab.lab().jobs().list());
    assertThat(job.source()).isEqualTo(line);
    return job;
  }

  @Test
  void aTransferWithHeldMessagesSaysThatItsElectionMayStillStart() {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft; hold TimeoutNow");
      CommandResult result = lab.run("transfer node2");
      assertThat(result.status()).isEqualTo(1);
      assertThat(result.message()).contains("their delivery may still start its election");
    }
  }
}
