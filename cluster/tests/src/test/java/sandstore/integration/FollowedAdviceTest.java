// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lab.reply.Style;
import sandstore.lab.view.NodeView;
import sandstore.proto.LinkRule;
import sandstore.proto.NodeRule;

/** Advice works in the state that produced it, and {@code undo} takes faults back. */
@Tag("slow")
final class FollowedAdviceTest {
  private static final Pattern ADVICE =
      Pattern.compile("(?m)^  .*\\bto [a-z ]+: ((heal|start|unsafe|member) ?.*)$");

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
          .until(() -> {
            String answer = text(lab, "why");
            Matcher advice = ADVICE.matcher(answer);
            if (advice.find()) {
              lab.ok(advice.group(1));
            }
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
          .contains("to accept the loss: recover --force")
          .doesNotContain("start node");
      assertThat(text(lab, "why term node1")).contains("has no term");
      assertThat(text(lab, "why chunk /a 0 missing")).contains("node1's copy was wiped");
      assertThat(text(lab, "votes")).containsPattern("node3 +was wiped");
      assertThat(text(lab, "log")).containsPattern("node3 +wiped");
      assertThat(text(lab, "status")).contains("its data was wiped");
      lab.ok("recover");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "basic"})
  void aFailingUpNamesTheQuarantineAndLeadsOn(String topology) {
    try (TestLab lab = TestLab.withoutElections(home)) {
      lab.ok("up " + topology + "; put --text a /a");
      lab.awaitQuiet();
      lab.ok(
          "stop all; corrupt node1 log"
              + (topology.equals("raft") ? "; corrupt node2 log" : "")
              + "; down");
      assertThat(lab.run("up").message())
          .contains("node1 is quarantined")
          .endsWith("up --survivors; why");
      lab.ok("up --survivors");
      assertThat(text(lab, "why")).containsPattern("recover --force|wipe node1");
    }
  }

  @Test
  void aFailureWithoutAVisibleFaultIsNotCalledHealthy() throws InterruptedException {
    try (TestLab lab = new TestLab(home)) {
      lab.ok("up basic; put --text a /a");
      lab.cluster()
          .hiddenFaults()
          .addNodeRule(
              NodeRule.newBuilder()
                  .setNode("node1")
                  .setDiskFull(true)
                  .setDiskLeft(1 << 20)
                  .build());
      assertThat(lab.run("put --text b /b").status()).isNotZero();
      assertThat(text(lab, "why")).startsWith("a recent operation failed");
      lab.cluster().hiddenFaults().reveal();
      await().until(() -> !lab.view().nodeFaults().isEmpty());
      lab.ok("heal");
      await().until(() -> text(lab, "why").contains("nothing wrong"));
    }
  }

  @Test
  void aReadErrorEndsWithTheProcessThatReportedIt() {
    try (TestLab lab = TestLab.withoutElections(home)) {
      lab.ok("up raft; put --text a /a; wait nodes.all(n, n.chunks == 1) within 60s");
      lab.awaitQuiet();
      lab.ok("corrupt node1 /a; corrupt node2 /a; disk node3 fail");
      lab.run("scrub now"); // node3 halts if it must write its log meanwhile
      await().until(() -> lab.view().repairState().health().blocked().getNoSource() == 1);
      lab.run("kill node3");
      lab.ok("heal; start node3");
      await().until(() -> text(lab, "why").contains("nothing wrong"));
    }
  }

  @Test
  void failedFsyncsOutlastHealInEveryReport() {
    try (TestLab lab = TestLab.withoutElections(home)) {
      lab.ok("up raft");
      lab.awaitQuiet();
      lab.ok("disk node2,node3 fsync");
      await()
          .until(() ->
              lab.run("put --text a /a --timeout 2s").status() != 0
                  && lab.view().nodeIds(NodeView::fsyncFailed).size() == 2);
      lab.ok("heal");
      for (String command : List.of("why", "status", "chunks")) {
        assertThat(text(lab, command))
            .contains("writes fail", "to fix it: restart node2,node3")
            .doesNotContain("stays available");
      }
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
      assertThat(text(lab, "status")).as("the restart has ended the fault").doesNotContain("fsync");
    }
  }

  @Test
  void aFaultEndsWithItsNodeAndAFullDiskWithItsFiles() throws IOException {
    try (TestLab lab = TestLab.withoutElections(home)) {
      lab.bigFile("big", 1 << 20);
      lab.ok(
          "up raft --nodes 4; slow node3 <-> node4 5ms; disk node4 slow 1ms; member remove node4");
      await().until(() -> text(lab, "status").contains("faults: none"));
      lab.ok("put big /big");
      lab.awaitQuiet();
      lab.ok("disk all full");
      assertThat(text(lab, "why")).startsWith("writes fail");
      lab.ok("rm /big");
      await().until(() -> lab.run("put --text a /a").status() == 0);
      await().until(() -> !text(lab, "why").contains("writes fail"));
    }
  }

  @Test
  void aWipedBackupReportsItsMissingCopiesToAPrimaryWithAShorterLog() {
    try (TestLab lab = new TestLab(home)) {
      lab.ok(
          "up replicated; put --text a /a; wait nodes.all(n, n.chunks == 1 && n.files == 1) within 60s");
      lab.ok(
          "kill node3; wipe node3; disk node3 full; isolate node2; wait node('node2').role == 'primary' within 60s");
      lab.ok("repeat 9 mkdir /lost$i --at node1; start node3");
      await()
          .until(() ->
              lab.view().repairState().works().values().stream()
                  .anyMatch(work -> work.problem().contains("no room")));
      lab.ok("heal node2; wait nodes.all(n, n.lastIndex < 9) within 60s");
      lab.ok("heal; wait node('node3').chunks == 1 within 30s");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"down; up", "start node2,node3"})
  void theCopiesOfAWipedNodeCountOnlyWhenItHasThemAgain(String restart) {
    try (TestLab lab = new TestLab(home)) {
      lab.ok("up replicated; put --text a /a; wait underReplicated == 0 within 60s");
      lab.ok("kill node2,node3; wipe node2,node3; " + restart);
      lab.ok("wait underReplicated == 0 within 60s");
      assertThat(List.of(chunkFiles("node2"), chunkFiles("node3"))).allMatch(f -> f.size() == 1);
    }
  }

  @Test
  void aCopyThatWasDeletedWhileItsNodeWasDownDoesNotCount() throws IOException {
    try (TestLab lab = TestLab.withoutElections(home)) {
      lab.ok("up raft; put --text a /a; wait nodes.all(n, n.chunks == 1) within 60s; kill node3");
      Files.delete(chunkFiles("node3").get(0));
      lab.ok("start node3; wait underReplicated == 0 within 60s");
      assertThat(chunkFiles("node3")).hasSize(1);
    }
  }

  private List<Path> chunkFiles(String node) {
    try (Stream<Path> files = Files.list(home.resolve("home").resolve(node).resolve("chunks"))) {
      return files.filter(Files::isRegularFile).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
