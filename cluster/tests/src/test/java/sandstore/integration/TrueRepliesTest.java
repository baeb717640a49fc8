// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.proto.LinkRule;
import sandstore.wire.NodeId;

/** The replies of the operator's commands are true, also after the cluster has changed. */
@Tag("slow")
final class TrueRepliesTest {
  @TempDir Path folder;

  private static String reply(TestLab lab, String line, String kind) {
    lab.ok(line);
    return Style.strip(String.join("\n", lab.result(kind).text()));
  }

  @Test
  void faultsAndTheirUndoReachLaterMembers() {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok(
          "up raft; transfer node1; unsafe fsync off; slow all <-> all 1ms; isolate node3; member add");
      assertThat(lab.view().connected(NodeId.of(3), NodeId.of(4))).isFalse();
      assertThat(lab.view().badLinks(rule -> rule.getDelayMillis() == 1)).isEqualTo(6);

      assertThat(reply(lab, "heal; undo", "undo")).contains("fsync is OFF again on all nodes");
      lab.ok("undo");
      assertThat(lab.view().faults()).hasSize(12).noneMatch(LinkRule::getCut);
      lab.ok("undo; undo");
      assertThat(lab.cluster().faults().linkRules()).isEmpty();
      assertThat(lab.view().nodeFaults()).isEmpty();

      lab.ok("partition node2 | node1,node3,node4; member add");
      assertThat(lab.view().connected(NodeId.of(2), NodeId.of(5))).isFalse();
      lab.ok("heal node2 <-> node1,node3,node4,node5");
      assertThat(lab.cluster().faults().linkRules()).isEmpty();

      assertThat(reply(lab, "kill node4,node5; wipe node5", "wipe")).isEqualTo("node5 is wiped");
      assertThat(lab.run("undo").status()).isEqualTo(2);
      assertThat(reply(lab, "undo", "undo"))
          .startsWith("partly undid")
          .contains("node4 runs again; node5 has been wiped");
    }
  }

  @Test
  void aSlowFirstWriteIsNotBlamedOnAHealthyCluster() throws InterruptedException {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft; transfer node1");
      // Like the loading of code, this delay is no problem that the lab knows of.
      var delay = LinkRule.newBuilder().setFrom("client").setTo("node1").setDelayMillis(400);
      lab.cluster().hiddenFaults().addLinkRules(List.of(delay.build()));

      assertThat(notes(lab, "put --text a /a")).noneMatch(note -> note.startsWith("slow write"));
      await().until(() -> !lab.view().operations().chain().isEmpty());
      assertThat(notes(lab, "put --text b /b")).anyMatch(note -> note.startsWith("slow write"));
    }
  }

  @Test
  void aFirstWriteThatAFaultDelaysIsCalledSlow() {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft; transfer node1; slow client -> node1 400ms");
      assertThat(notes(lab, "put --text a /a")).anyMatch(note -> note.startsWith("slow write"));
    }
  }

  private static List<String> notes(TestLab lab, String line) {
    List<Reply> replies = new CopyOnWriteArrayList<>();
    assertThat(lab.lab().run(line, replies::add).status()).isZero();
    return replies.stream()
        .filter(Reply.Note.class::isInstance)
        .map(note -> ((Reply.Note) note).text())
        .toList();
  }

  @Test
  void commandsNameTheNodesThatTheyLeftOut() {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft; transfer node1; put --text a /a; kill node3");
      for (String line : List.of("scrub now", "gc now", "rebalance now", "snapshot")) {
        assertThat(reply(lab, line, line.replace(" now", ""))).endsWith("node3 is not running");
      }
      lab.ok("kill all");
      CommandResult scrub = lab.run("scrub now");
      assertThat(scrub.status()).isEqualTo(1);
      assertThat(scrub.message()).startsWith("nothing was checked: no node is running");
      assertThat(lab.run("snapshot").status()).isEqualTo(1);
    }
  }

  @Test
  void promisesOfSitesCountTheNodesThatAreLeft() {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      assertThat(reply(lab, "up raft --sites 2+1+1 --witness site3 --rtt 2ms", "up"))
          .contains("without site2: reads continue; only folders with --async take puts");
      lab.ok(
          "mkdir /a; put --text first /a/f; policy /a --async; isolate site2; put --text second /a/f");
      assertThat(reply(lab, "ls --versions /a/f", "versions"))
          .contains("depends on one site")
          .doesNotContain("two sites");
      assertThat(reply(lab, "down; reset; up raft --sites 1+1+1 --witness site3 --rtt 2ms", "up"))
          .contains("without site1 or site2: reads continue; all puts fail")
          .doesNotContain("--async");
    }
  }
}
