// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lab.reply.Style;
import sandstore.proto.LinkRule;

/** Advice works in the state that produced it, and {@code undo} takes faults back. */
@Tag("slow")
final class FollowedAdviceTest {
  private static final Pattern ADVICE = Pattern.compile("(?m)\\(([^()]+)\\)$");

  @TempDir private Path home;

  private static String text(TestLab lab, String line) {
    lab.ok(line);
    return Style.strip(String.join("\n", lab.result(line.replaceFirst(" .*", "")).text()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kill node2 node3",
        "kill node2; wipe node2",
        "kill node2 node3; wipe node3",
        "isolate node3; kill node2; wipe node2",
        "kill node3; member remove node3 --force; kill node2",
        "disk node2 full; unsafe fsync off"
      })
  void theFirstAdviceOfWhyLeadsToAHealthyCluster(String faults) {
    try (TestLab lab = TestLab.withoutElections(home)) {
      lab.ok("up raft; wait leader == 'node1' within 30s; " + faults);
      await()
          .until(
              () -> {
                String answer = text(lab, "why");
                Matcher advice = ADVICE.matcher(answer);
                if (advice.find() && !advice.group(1).startsWith("logs")) {
                  lab.ok(advice.group(1));
                } // embedded nodes have no log file
                return answer.contains("nothing wrong");
              });
      lab.ok("mkdir /works");
    }
  }

  @Test
  void noSentenceGivesAWipedNodeItsOldState() {
    try (TestLab lab = TestLab.withoutElections(home)) {
      lab.ok(
          "up raft; put --text a /a; wait nodes.all(n, n.chunks == 1 && n.files == 1) within 30s; kill node1 node3; wipe node1 node3");
      assertThat(text(lab, "why no leader"))
          .contains("to see what can be saved: recover")
          .doesNotContain("start node");
      assertThat(text(lab, "why term node1")).contains("has no term");
      assertThat(text(lab, "why chunk /a 0 missing")).contains("node1's copy was wiped");
      assertThat(text(lab, "votes")).containsPattern("node3 +was wiped");
      assertThat(text(lab, "log")).containsPattern("node3 +wiped");
      assertThat(text(lab, "status")).contains("its data was wiped");
      lab.ok("recover");
    }
  }

  @Test
  void sixNodesSayThatOnlyFiveVote() {
    try (TestLab lab = TestLab.withoutElections(home)) {
      assertThat(text(lab, "up raft --nodes 6")).contains("only 5 of the 6 nodes vote");
      assertThat(text(lab, "mkdir /a") + text(lab, "log leader"))
          .contains("opens the term", "bookkeeping")
          .doesNotContain("OpenSession");
      assertThat(text(lab, "log leader --all")).contains("OpenSession");
    }
  }

  @Test
  void undoTakesFaultsBackInReverseOrder() {
    try (TestLab lab = TestLab.withoutElections(home)) {
      lab.ok(
          "up raft; put --text a /a; wait nodes.all(n, n.chunks == 1) within 30s; slow node1 <-> node2 5ms");
      List<LinkRule> slow = lab.view().faults();
      lab.ok("corrupt node2 /a; isolate node2; disk node1 slow 1ms; kill node3; heal; undo");
      assertThat(lab.view().nodeFaults()).hasSize(1);
      lab.ok("undo; undo; undo");
      assertThat(lab.view().running()).hasSize(3);
      assertThat(lab.view().nodeFaults()).isEmpty();
      assertThat(lab.view().faults()).containsExactlyInAnyOrderElementsOf(slow);
      assertThat(lab.run("undo").message()).contains("cannot take back \"corrupt node2 /a\"");
      lab.ok("undo");
      assertThat(lab.view().faults()).isEmpty();
      assertThat(lab.run("undo").status()).isEqualTo(2);
    }
  }

  @Test
  void aFailedFsyncOfOneNodeLosesNoAcknowledgedFile() {
    try (TestLab lab = TestLab.withoutElections(home)) {
      lab.ok("up raft");
      lab.awaitQuiet();
      lab.ok(
          "disk node2 fsync; put --text kept /a; expect node('node2').chunks == 0; restart node2; repair --grace 1ms");
      lab.ok(
          "wait node('node2').chunks == 1 && underReplicated == 0 within 60s; get /a copy --from node2");
      assertThat(lab.path("copy")).hasContent("kept");
    }
  }
}
