// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import sandstore.proto.HeldFate;
import sandstore.shell.view.draw.FrameSize;
import sandstore.shell.view.draw.Theme;
import sandstore.shell.view.screen.CardScreen;
import sandstore.shell.view.screen.KeyActions;
import sandstore.shell.view.sequence.Causality;
import sandstore.shell.view.sequence.Sequence;
import sandstore.shell.view.sequence.SequenceRow;

/** The rows of the sequence diagram, as traces. */
final class SequenceDiagramTest {
  private static final String CHUNK = "id { upload: 'aa' }";

  /** Three nodes, long after their start. */
  private static Scene three() {
    return Scene.of(3).after(1);
  }

  private static Scene election() {
    Scene scene =
        three().killed("node1").after(1000).reports("node2", "pre_vote_started { term: 2 }");
    scene.after(1).campaigns("node2", 2).after(1).sent(1, "node2", "node3", "RequestVote", 2);
    scene.after(1).received(1, "node2", "node3", "RequestVote").after(1).votes("node3", "node2", 2);
    return scene.after(1).answered(1, "node2", "node3", "RequestVote", true).wins("node2", 2);
  }

  /** Without the row of the nodes' start. */
  private static List<SequenceRow> rows(Scene scene) {
    List<SequenceRow> all = Sequence.at(scene.now(), false).rows();
    return all.subList(1, all.size());
  }

  private static List<String> trace(Scene scene) {
    return rows(scene).stream().map(SequenceDiagramTest::text).toList();
  }

  private static String text(SequenceRow row) {
    return row.label()
        + (row.repeats() > 1 ? " x" + row.repeats() : "")
        + row.hops().stream()
            .filter(hop -> !hop.from().equals("lab"))
            .map(hop ->
                hop.isNote()
                    ? " @" + hop.to()
                    : " %s>%s %s".formatted(hop.from(), hop.to(), hop.fate()))
            .collect(Collectors.joining());
  }

  private static String screen(Scene scene, ViewOptions options) {
    return String.join("\n", CardScreen.still(new FrameSize(80, 24), scene.now(), options).lines());
  }

  @Test
  void anElectionStaysAfterItsMessagesHaveArrived() {
    Scene scene = election().after(600_000).heartbeat(2, "node2", "node3");
    assertThat(trace(scene))
        .containsExactly(
            "✖ killed @node1",
            "◷ timeout @node2",
            "◇ candidate t2 @node2",
            "vote for me? t2 node2>node3 ARRIVED",
            "✔ votes for 2 @node3",
            "vote for me? t2 node3>node2 ARRIVED",
            "★ leads t2 @node2");
    assertThat(screen(scene, ViewOptions.of("all", Theme.DARK))).contains("★ leads t2", " yes ");
  }

  @Test
  void aSelectedMessageHasOnlyObservedCausesAndEffects() {
    Scene scene = election().after(1).reports("client", "operation_ok { kind: 'put' path: '/a' }");
    List<SequenceRow> rows = rows(scene);
    Causality links = new Causality(rows, rows.get(3));
    // No message links the kill with the timeout, nor the election with the client.
    assertThat(rows.stream().map(row -> links.of(row).name()))
        .containsExactly(
            "NONE", "CAUSE", "CAUSE", "SELECTED", "EFFECT", "EFFECT", "EFFECT", "NONE");
    String screen = screen(scene, ViewOptions.of("messages", Theme.DARK).select(rows.get(3).id()));
    assertThat(screen).containsPattern("↑│ .*◷ timeout").containsPattern("↓│ .*★ leads t2");
  }

  @Test
  void theS3ServerHasItsOwnLifeline() {
    Scene scene = three().sent(1, "s3", "node1", "CommitFile", 0);
    scene.after(1).received(1, "s3", "node1", "CommitFile");
    List<String> lines = screen(scene, ViewSettings.options("all", "")).lines().toList();
    String boxes = Iterables.find(lines, line -> line.contains(" s3 "));
    assertThat(Iterables.find(lines, line -> line.contains("▶")).indexOf('├'))
        .isBetween(boxes.indexOf("s3"), boxes.indexOf("s3") + 1);
  }

  @Test
  void theHeadingSaysThatCallsWereSampled() {
    Scene scene = election().after(1);
    String sampled = "rpc_sent { id: 9 to: 'node3' kind: '%s' like_it: 40 }";
    ViewOptions options = ViewSettings.options("all", "");
    assertThat(screen(scene.reports("node2", sampled.formatted("Heartbeat")), options))
        .doesNotContain("a sample");
    assertThat(screen(scene.reports("node2", sampled.formatted("AppendEntries")), options))
        .contains("a sample");
  }

  @Test
  void aLostMessageHasNoEffect() {
    Scene scene = three().sent(1, "node2", "node3", "RequestVote", 2).after(1);
    scene.dropped(1, "node2", "node3", "RequestVote").after(1).campaigns("node3", 2);
    List<SequenceRow> rows = rows(scene);
    assertThat(text(rows.get(0))).endsWith("LOST");
    assertThat(new Causality(rows, rows.get(0)).of(rows.get(1))).isEqualTo(Causality.Relation.NONE);
    assertThat(screen(scene, ViewOptions.of("messages", Theme.DARK))).contains("─╳  │");
  }

  @Test
  void aBroadcastSharesARowUnlessItsReceiverHasActedBefore() {
    Scene scene =
        three().sent(1, "node1", "node2", "PreVote", 2).sent(2, "node1", "node3", "PreVote", 2);
    scene.after(1).received(1, "node1", "node2", "PreVote");
    scene.after(1).answered(1, "node1", "node2", "PreVote", false);
    assertThat(trace(scene.after(1).received(2, "node1", "node3", "PreVote")))
        .first()
        .isEqualTo("pre-vote t2 node1>node2 ARRIVED node1>node3 ARRIVED");

    scene = three().sent(1, "node1", "node2", "PreVote", 2).sent(2, "node1", "node3", "PreVote", 2);
    scene.after(1).received(1, "node1", "node2", "PreVote").after(1).campaigns("node3", 2);
    assertThat(trace(scene.after(1).received(2, "node1", "node3", "PreVote")))
        .containsExactly(
            "pre-vote t2 node1>node2 ARRIVED",
            "◇ candidate t2 @node3",
            "pre-vote t2 node1>node3 ARRIVED");
  }

  @Test
  void aCommitThatIsReportedLateStandsAboveTheClientsReply() {
    Scene scene = three().reports("client", "operation_invoked { id: 1 kind: 'put' path: '/a' }");
    scene.sent(1, "client", "node1", "CommitFile", 0).after(1);
    scene.received(1, "client", "node1", "CommitFile").after(5);
    scene.answered(1, "client", "node1", "CommitFile", true).after(1);
    scene.reports("client", "operation_ok { id: 1 kind: 'put' path: '/a' index: 5 }");
    assertThat(trace(scene.after(9).committed("node1", 5)))
        .containsExactly(
            "commit the file client>node1 ARRIVED",
            "✔ commit 5 @node1",
            "commit the file node1>client ARRIVED",
            "✔ put /a: OK @client");
  }

  @Test
  void aReplyThatEndsShortOfTheClientKeepsItsWords() {
    Scene scene = three().holds("CommitFile").held(7, 1, "client", "node1", true);
    ViewOptions options = ViewOptions.of("all", Theme.DARK);
    assertThat(screen(scene, options)).contains("‖ CommitFile reply");
    scene.released(7, 1, "client", "node1", true, HeldFate.DROPPED);
    assertThat(screen(scene, options)).contains("╳ result");
  }

  @Test
  void noTimePassesBetweenTheStepsOfAStoppedClock() {
    Scene scene = three().clock(0).after(1).campaigns("node2", 2).after(60_000).wins("node2", 2);
    assertThat(trace(scene)).containsExactly("◇ candidate t2 @node2", "★ leads t2 @node2");
    assertThat(rows(scene)).noneMatch(Sequence.at(scene.now(), false)::isOld);
  }

  @Test
  void roundsThatRepeatAreCounted() {
    Scene scene = three();
    for (int id = 1; id <= 5; id++) {
      scene.after(1000).reports("node3", "pre_vote_started { term: 2 }");
      scene
          .after(1)
          .sent(id, "node3", "node2", "PreVote", 2)
          .dropped(id, "node3", "node2", "PreVote");
    }
    assertThat(trace(scene))
        .containsExactly("◷ timeout x5 @node3", "pre-vote t2 x5 node3>node2 LOST");
  }

  @Test
  void aChainRunsInItsOwnOrderAndEachAckIsDrawnWhenItArrives() {
    Scene scene = three();
    scene.reports(
        "client",
        "chunk_sent { %s path: '/a' nodes: ['node3', 'node1', 'node2'] }".formatted(CHUNK));
    for (String node : List.of("node3", "node1")) {
      scene.after(1).reports(node, "chunk_started { %s }".formatted(CHUNK));
    }
    scene.after(1).sent(7, "node1", "node2", "WriteChunk", 0);
    scene.after(1).received(7, "node1", "node2", "WriteChunk");
    scene.after(1).reports("node2", "chunk_started { %s }".formatted(CHUNK));
    // The last node is the first whose disk has the chunk.
    for (String hop : List.of("node2 node1", "node1 node3", "node3 client")) {
      scene
          .after(1)
          .reports(
              hop.substring(0, 5),
              "chunk_stored { %s from: '%s' }".formatted(CHUNK, hop.substring(6)));
    }
    scene.after(1).answered(7, "node1", "node2", "WriteChunk", true);
    assertThat(trace(scene))
        .containsExactly(
            "chunk 0: 3→1→2 @node3 @node1 @node2",
            "chunk 0 client>node3 ARRIVED",
            "chunk 0 node3>node1 ARRIVED",
            "chunk 0 node1>node2 ARRIVED",
            "data node2>node1 ARRIVED");
  }

  @Test
  void aRepairFromThreeFragmentsHasThreeArrows() {
    Scene scene = Scene.five().after(1);
    scene.reports(
        "node1",
        "path: '/a' repair_done { %s from: 'node3,node4,node5' to: 'node2' rebuilt: 1 reason {} }"
            .formatted(CHUNK));
    assertThat(trace(scene))
        .containsExactly(
            "repair /a #0 node3>node2 ARRIVED",
            "repair /a #0 node4>node2 ARRIVED",
            "repair /a #0 node5>node2 ARRIVED");
    assertThat(screen(scene, ViewOptions.of("messages", Theme.DARK)).lines())
        .filteredOn(line -> line.contains("│◀"))
        .hasSize(3);
  }

  @Test
  void theArrowKeysScrollBackToTheFirstRow() {
    Scene scene = election();
    for (int i = 0; i < 200; i++) {
      scene.after(10).reports("client", "operation_ok { kind: 'put' path: '/f%s' }".formatted(i));
    }
    for (String view : List.of("all", "messages")) {
      ViewOptions options = ViewOptions.of(view, Theme.DARK);
      assertThat(screen(scene, options)).contains("/f199").doesNotContain("✖ killed");
      for (int i = 0; i < 220 && !screen(scene, options).contains("✖ killed"); i++) {
        options = KeyActions.press(options, KeyPress.of(KeyPress.Key.UP), scene.now());
      }
      assertThat(screen(scene, options)).contains("✖ killed");
    }
  }
}
