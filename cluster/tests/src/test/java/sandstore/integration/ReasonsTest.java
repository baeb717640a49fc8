// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.eventtext.Decisions;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.reply.Style;
import sandstore.lab.view.HeldMessagesView;
import sandstore.rules.RaftRule;
import sandstore.wire.NodeId;

/** Nodes say why they decide, and the commands show it. */
@Tag("slow")
final class ReasonsTest {
  private static final int STEPS = 120;

  @TempDir private Path home;

  private static String text(TestLab lab, String line, String kind) {
    lab.ok(line);
    return Style.strip(String.join("\n", lab.result(kind).text()));
  }

  private static void awaitRule(TestLab lab, RaftRule rule, String words) {
    await()
        .untilAsserted(() ->
            assertThat(Decisions.after(lab.cluster().events(), 0))
                .anyMatch(at ->
                    Decisions.applies(at.event(), rule)
                        && EventSentence.of(at.event()).contains(words)));
  }

  @Test
  void anOlderLogLosesTheElectionAndEachCommandSaysSo() {
    try (TestLab lab = new TestLab(home)) {
      lab.ok(
          "up raft --pace manual; mkdir /a &\nwait held.size() == 2 && node('node1').lastIndex == 3 within 30s");
      assertThat(text(lab, "why not committed", "why"))
          .contains("node1 has entry 3, 2 are needed (Raft 5.3)");
      assertThat(text(lab, "deliver node1 -> node2", "deliver"))
          .contains("node2 accepts entry 3", "node1 commits entry 3");
      lab.ok("elect node3; wait held.exists(h, h.from == 'node3' && h.to == 'node2') within 30s");
      String refusal =
          "its own log ends at entry 3 of term 1, and node3's at entry 2 of term 1 (Raft 5.4.1)";
      assertThat(text(lab, "deliver node3 -> node2", "deliver"))
          .contains(refusal, "node3 remains a candidate");
      assertThat(text(lab, "votes", "votes")).contains(refusal);
      assertThat(text(lab, "why leader node3", "why")).contains(refusal);
      awaitRule(lab, RaftRule.HIGHER_TERM, "node1 steps down");
      await()
          .untilAsserted(() ->
              assertThat(text(lab, "why term node2", "why"))
                  .contains("node3 deposed node1, the leader of term 1"));
      lab.ok("heal holds; elect node2; wait leader == 'node2' within 30s");
      assertThat(text(lab, "why leader", "why"))
          .contains("node3 could not have won then: its log ended at entry 2 of term 1")
          .doesNotContain("node1 could not");
    }
  }

  @Test
  void eachMessageThatIsDeliveredByHandHasADecision() {
    try (TestLab lab = new TestLab(home)) {
      lab.ok("up raft --nodes 5 --pace manual; hold reply RequestVote; hold reply AppendEntries");
      Random random = new Random(1);
      List<String> replies = new ArrayList<>();
      while (replies.size() < STEPS) {
        List<HeldMessagesView.Held> held = lab.view().heldMessages().held();
        if (held.isEmpty() || random.nextInt(30) == 0) {
          var unused = lab.run("elect node" + random.nextInt(1, 6)); // a leader refuses
        } else {
          replies.add(
              text(lab, "deliver " + held.get(random.nextInt(held.size())).id(), "deliver"));
        }
      }
      assertThat(replies).noneMatch(reply -> reply.contains("no decision"));
      assertThat(replies)
          .filteredOn(reply -> reply.contains("changed meanwhile"))
          .hasSizeLessThan(STEPS / 10);
    }
  }

  @Test
  void aStepDownATruncationAndASnapshotHaveReasons() {
    try (TestLab lab = new TestLab(home)) {
      lab.ok("up raft --pace slow; transfer node1; mkdir /kept; isolate node1");
      assertThat(lab.run("mkdir /lost --at node1 --timeout 500ms").status()).isEqualTo(3);
      awaitRule(lab, RaftRule.CHECK_QUORUM, "it reaches 1 of 3 voters");
      lab.ok("mkdir /new --timeout 30s; heal");
      awaitRule(lab, RaftRule.CONFLICTING_ENTRIES, "node1 removes its entr");
      lab.ok(
          "kill node1; mkdir /a; mkdir /b; snapshot leader; mkdir /c; snapshot leader; start node1");
      awaitRule(lab, RaftRule.NEWER_SNAPSHOT, "node1 installs the snapshot");
    }
  }

  @Test
  void aFencedPrimaryHasAReason() {
    try (TestLab lab = new TestLab(home)) {
      lab.ok(
          "up replicated --nodes 2; wait leader == 'node1' within 30s; mkdir /a; isolate node1; wait leaders.size() == 2 within 30s; heal");
      awaitRule(lab, RaftRule.FENCING, "node1 steps down: it was the primary of term");
    }
  }

  /** Waits for the held AppendEntries between two nodes, and returns their names, oldest first. */
  private static List<String> appends(TestLab lab, int from, int to, int count) {
    return await()
        .until(
            () ->
                lab.view().heldMessages().held().stream()
                    .filter(held ->
                        held.from().equals(NodeId.of(from))
                            && held.to().equals(NodeId.of(to))
                            && held.message().getKind().equals("AppendEntries"))
                    .map(HeldMessagesView.Held::id)
                    .toList(),
            names -> names.size() >= count);
  }

  @Test
  void queuedAndIgnoredRepliesAreNamedAsJRafts() {
    try (TestLab lab = new TestLab(home)) {
      lab.ok("up raft --pace manual; hold reply AppendEntries");
      for (int i = 1; i <= 4; i++) {
        lab.ok("mkdir /folder" + i + " &");
        assertThat(appends(lab, 1, 2, i)).hasSize(i);
      }
      appends(lab, 1, 2, 4).forEach(request -> lab.ok("deliver " + request));
      List<String> replies = appends(lab, 2, 1, 4);
      for (int early : List.of(3, 1)) {
        assertThat(text(lab, "deliver " + replies.get(early), "deliver"))
            .contains("node1 queues the reply of node2", "JRaft's rule");
      }
      assertThat(text(lab, "deliver " + replies.get(0), "deliver"))
          .contains("node1 commits entries 3 to 4", "the reply that had arrived earlier");

      List<String> requests = appends(lab, 1, 3, 4);
      lab.ok(
          "deliver %s; deliver %s; deliver %s"
              .formatted(requests.get(2), requests.get(1), requests.get(0)));
      List<String> reversed = appends(lab, 3, 1, 3);
      assertThat(text(lab, "deliver " + reversed.get(2), "deliver"))
          .contains("does not commit entry 5");
      assertThat(text(lab, "deliver " + reversed.get(1), "deliver")).contains("goes back");
      assertThat(text(lab, "deliver " + reversed.get(0), "deliver"))
          .contains("abandoned request, JRaft's rule");
    }
  }
}
