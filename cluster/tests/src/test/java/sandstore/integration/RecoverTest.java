// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.OnProcesses;
import sandstore.client.Call;
import sandstore.proto.BeginRequest;
import sandstore.proto.Collect;
import sandstore.wire.NodeId;

/** Forced recovery on real processes. */
@Tag("slow")
class RecoverTest {
  private static final String SYNCED =
      "wait nodes.all(n, !n.alive || n.appliedIndex == node(leader).lastIndex) within 60s";

  @TempDir private Path folder;

  @Test
  void itLosesWhatItNamesAndOldMembersMakeNoSecondLeader() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok(
          "up raft --pace slow; transfer node1; put --text kept /kept; put --text blue /flag; "
              + SYNCED);
      assertThat(lab.run("recover --force").message()).contains("the majority is not lost");
      lab.ok(
          "snapshot node3; hold AppendEntries node1 -> node3; put --text red /flag; put --text new /late");
      long lostEtag = etag(lab, "/late");
      lab.ok("kill node1 node2; why no leader; recover");
      assertThat(lab.result("why").text().toString()).contains("recover says what can be saved");
      assertThat(lab.result("recovery").fields().get("lostPaths"))
          .isEqualTo(List.of("/flag", "/late"));
      assertThat(lab.run("recover --force").hint()).isEqualTo("heal first");
      assertThat(lab.lab().home().resolve("before-recovery")).doesNotExist();

      lab.ok("heal; recover --force; cat /kept; cat /flag");
      assertThat(lab.run("cat /late").status()).isEqualTo(2);
      assertThat(lab.run("check").status()).isEqualTo(1);
      assertThat(lab.result("check").fields().get("wrongKeys"))
          .asInstanceOf(InstanceOfAssertFactories.LIST)
          .containsExactlyInAnyOrder("/flag", "/late");
      assertThat(lab.lab().home().resolve("before-recovery/1/node3/meta")).exists();

      // Both old members return as from a backup. Together they were a majority.
      Files.delete(lab.lab().home().resolve("node1/retired"));
      Files.delete(lab.lab().home().resolve("node2/retired"));
      lab.ok("unsafe identity off; start node1 node2; heal");
      lab.ok("expect leaders == ['node3'] && voters.size() == 3");
      assertThat(lab.cluster().membershipChanges().table().getVotersList())
          .containsExactly("node1:2", "node2:2", "node3:1");
      assertThat(lab.lab().home().resolve("node1.generation1/raft/meta")).exists();
      lab.ok("put --text again /late");
      assertThat(etag(lab, "/late")).isGreaterThan(lostEtag);

      lab.ok("down; up");
      assertThat(lab.run("gc now --older 0s").message()).contains("garbage collection is off");
      var collect = BeginRequest.newBuilder().setCollect(Collect.getDefaultInstance()).build();
      assertThatThrownBy(() -> lab.cluster().calls().startRepair(new NodeId(lab.leader()), collect))
          .hasMessageContaining("garbage collection is off");
      lab.ok(
          "wait underReplicated == 0 && orphans == 2 within 60s; recover --confirm; gc now --older 0s; wait orphans == 0 within 60s; cat /kept");
    }
  }

  @Test
  void aHomeWithoutMostFoldersKeepsExactlyTheFilesOfItsPlan() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok(
          "up raft --nodes 5 --replicas 2; repeat --quiet 40 put --text $i /f$i; "
              + SYNCED
              + "; down");
      for (String node : List.of("node1", "node3", "node5")) {
        MoreFiles.deleteRecursively(
            lab.lab().home().resolve(node), RecursiveDeleteOption.ALLOW_INSECURE);
      }
      assertThat(lab.run("up").hint()).contains("up --survivors");
      lab.ok("up --survivors; recover --force; expect voters == ['node2', 'node4']");
      List<?> unreadable =
          (List<?>) Objects.requireNonNull(lab.result("recovery").fields().get("unreadable"));
      assertThat(unreadable).hasSizeBetween(1, 39);
      for (int i = 1; i <= 40; i++) {
        assertThat(lab.run("cat /f" + i).status())
            .as("/f" + i)
            .isEqualTo(unreadable.contains("/f" + i) ? 1 : 0);
      }
      lab.ok("start node1; put --text new /new; expect voters.size() == 3");
    }
  }

  /**
   * Each commit needs the survivor, because one node is dead from the start. So nothing may be
   * lost.
   */
  @RepeatedTest(5)
  @Tag("prove")
  @OnProcesses
  void aSurvivorOfEachCommitKeepsTheHistoryLinearizable() {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up raft; transfer node1; kill node2; workload start registers; workload start names");
      lab.ok(
          "wait node('node3').commitIndex > 200 within 120s; powerloss node1; recover --force; start all");
      lab.ok("wait node('node3').commitIndex > 400 within 120s; workload stop; check");
    }
  }

  private static long etag(TestLab lab, String path) throws InterruptedException {
    return lab.cluster().client().stat(path, Call.DEFAULT).getInfo().getEtag();
  }
}
