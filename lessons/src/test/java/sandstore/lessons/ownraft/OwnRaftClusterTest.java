// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.ownraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.OnProcesses;
import sandstore.TestNodes;

/** A Python Raft on real processes. */
@Tag("slow")
@OnProcesses
class OwnRaftClusterTest {
  private static final String RULES = " --rules 'python3 mistakes.py'";

  @TempDir Path folder;

  @Test
  void losesNothingUnderAPartitionAKillAndAPowerLoss() throws Exception {
    try (ExerciseLab lab = new ExerciseLab(folder, TestNodes.settings(folder))) {
      assertThat(lab.run(0, "up raft" + RULES)).contains("your own Raft");
      lab.run(0, "put --text first /a --timeout 60s");
      stepThroughAWrite(lab);
      lab.run(
          0,
          "wait leader != '' within 60s; isolate leader; put --text second /b --timeout 60s; heal");
      lab.run(0, "wait leader != '' within 60s; kill leader; put --text third /c --timeout 60s");
      lab.run(0, "powerloss all; start all");
      assertThat(lab.run(0, "cat /a --timeout 60s; cat /b --timeout 60s; cat /c --timeout 60s"))
          .contains("first", "second", "third");
      assertThat(lab.run(0, "check")).contains("linearizable");
      assertThat(lab.run(0, "wait leader != '' within 60s; why leader")).contains("votes for");
      for (String line :
          List.of(
              "member add",
              "member remove node2",
              "snapshot",
              "transfer node2",
              "wipe node2",
              "recover",
              "unsafe prevote off")) {
        assertThat(lab.run(2, line)).contains("needs SOFAJRaft");
      }
      assertThat(lab.run(2, "down; up")).contains("with your own Raft", "--rules");
      assertThat(folder.resolve("home/cluster.properties"))
          .content()
          .contains("format=8")
          .doesNotContain("python");
      assertThat(folder.resolve("home/node1/node.properties")).content().doesNotContain("python");
      assertThat(lab.run(2, "reset; up raft --sites 1+1+1" + RULES)).contains("without --sites");
    }
  }

  private static void stepThroughAWrite(ExerciseLab lab) {
    lab.run(0, "clock stop; mkdir /stepped --timeout 60s &");
    StringBuilder steps = new StringBuilder();
    for (int i = 0; i < 200 && lab.lab.jobs().running(); i++) {
      steps.append(lab.run(0, "clock next")).append('\n');
    }
    assertThat(lab.lab.jobs().running()).as("after %s", steps).isFalse();
    assertThat(steps).contains("commits entr");
    lab.run(0, "clock run; wait job 1");
  }

  @Test
  void aSavedFailureRepeatsWithARealKill() throws Exception {
    repeat(1);
  }

  @Tag("prove")
  @Test
  void aSavedFailureRepeatsTwentyTimes() throws Exception {
    repeat(20);
  }

  @Test
  void aReplayBeginsWithSavedStates() throws Exception {
    Files.writeString(
        folder.resolve(RaftFolder.SCRIPT),
        """
        stage commit on 3 nodes
        start node1 term 1 vote node1 log 1:1-20
        start node2 term 1 vote node1 log 1:1-20
        start node3 term 1 vote none log
        start node1 committed 20 in term 1
        restart node2
        timeout node3
        deliver RequestVote node3 node2 1
        deliver RequestVoteReply node2 node3 1
        """);
    try (ExerciseLab lab = new ExerciseLab(folder, TestNodes.settings(folder))) {
      assertThat(lab.run(1, "exercise replay --rules 'python3 mistakes.py does-not-compare-logs'"))
          .contains("log ends at entry 20 of term 1", "on real processes, Leader Completeness");
    }
  }

  private void repeat(int times) throws Exception {
    try (ExerciseLab lab = new ExerciseLab(folder, TestNodes.settings(folder))) {
      String rules = " --rules 'python3 mistakes.py does-not-save-vote'";
      lab.run(1, "exercise run raft --stage restart" + rules);
      for (int i = 0; i < times; i++) {
        assertThat(lab.run(1, "exercise replay" + rules))
            .contains("killed node2", "on real processes, Election Safety");
      }
    }
  }
}
