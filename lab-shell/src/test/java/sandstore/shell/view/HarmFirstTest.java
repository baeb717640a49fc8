// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.lab.view.CopyState;
import sandstore.shell.view.draw.FrameSize;
import sandstore.shell.view.draw.Theme;
import sandstore.shell.view.screen.Frame;
import sandstore.shell.view.storage.ChunkRow;
import sandstore.shell.view.storage.ChunkRows;
import sandstore.wire.NodeId;

/** The picture shows what a fault does to the user's data, also at 80x24. */
final class HarmFirstTest {
  private static List<String> lines(Scene scene, String view) {
    return Frame.draw(new FrameSize(80, 24), scene.now(), ViewOptions.of(view, Theme.DARK), 0)
        .lines();
  }

  private static String picture(Scene scene) {
    return String.join("\n", lines(scene, "all"));
  }

  private static Scene acknowledgedByOneNode() {
    return Scene.five()
        .appended("node1", 5, 5, 1)
        .committed("node1", 5)
        .stored("/essay", "u1", 5, List.of("node1"))
        .after(1000);
  }

  @ParameterizedTest
  @CsvSource({
    "node1,entries_truncated { first: 5 last: 5 }",
    "node1,node_state { topology: 'raft' role: LEADER last_index: 4 }",
    "lab,node_wiped { node: 'node1' }",
    "lab,node_left { node: 'node1' }"
  })
  void aLostWriteComesFirst(String reporter, String loss) {
    Scene scene = acknowledgedByOneNode().reports(reporter, loss);
    assertThat(lines(scene, "all").get(1)).startsWith(" lost an acknowledged write: put /essay");
    assertThat(lines(scene, "log").get(0)).contains("lost an acknowledged");
    assertThat(picture(scene)).contains("lost after OK").doesNotContain("→ OK", "no faults");
  }

  @Test
  void theSentenceSaysThatAllNodesRunAfterALostWrite() {
    Scene scene = acknowledgedByOneNode().truncated("node1", 5, 5, 1, "CommitFile /essay");
    assertThat(lines(scene, "all").get(1)).contains("put /essay; node1 leads; all 5 nodes run");
  }

  @Test
  void onlyTheWriteOfTheLosingSideIsLost() {
    Scene scene =
        acknowledgedByOneNode()
            .appended("node2", 5, 5, 2)
            .committed("node2", 5)
            .succeeded("put", "/kept", 5)
            .truncated("node1", 5, 5, 1, "CommitFile /essay");
    assertThat(HealthHeadlines.lossAt(scene.now()))
        .contains("lost an acknowledged write: put /essay");
    assertThat(HealthHeadlines.lossAt(scene.after(61_000).now())).isEmpty();
  }

  @Test
  void aRetriedWriteAndAWriteInAnotherLogAreNotLost() {
    Scene retried =
        Stories.partition()
            .succeeded("put", "/a", 5)
            .truncated("node1", 5, 6, 1, "CommitFile /a")
            .truncated("node2", 5, 6, 1, "CommitFile /a");
    assertThat(HealthHeadlines.lossAt(retried.now())).isEmpty();
    assertThat(
            HealthHeadlines.lossAt(
                Stories.calm().reports("lab", "node_wiped { node: 'node1' }").now()))
        .isEmpty();
  }

  @Test
  void theFileOfTheOtherPrimaryKeepsItsName() {
    Scene scene =
        acknowledgedByOneNode()
            .partition(List.of("node1"), List.of("node2"))
            .reports("node1", "role_changed { role: PRIMARY term: 1 }")
            .reports("node2", "role_changed { role: PRIMARY term: 2 }");
    scene.reports(
        "lab",
        "contents_surveyed { stamp { after_order: %s node: 'node2' } chunks { id { upload: 'u1' } copies { node: 'node1' condition: STORED } } }"
            .formatted(scene.log().last()));
    assertThat(ChunkRows.at(scene.now()))
        .extracting(row -> row.file() + ": " + row.summary())
        .containsExactly("/essay: 1 copy, node1's version");
    assertThat(picture(scene.truncated("node1", 5, 5, 1, "")))
        .containsPattern("/essay #0 +lost write");
  }

  @Test
  void aCopyThatIsCutOffDoesNotCount() {
    Scene scene = Stories.calm();
    assertThat(picture(scene)).contains("3 copies");
    scene.partition(List.of("node3"), List.of("node1", "node2", "node4", "node5"));
    assertThat(ChunkRows.at(scene.now()))
        .extracting(ChunkRow::summary)
        .containsExactly("2 of 3 copies, 1 cut off");
  }

  @ParameterizedTest
  @CsvSource({"false,MISSING", "true,OFFLINE"})
  void aWipedNodeHasNoCopyUnlessItsChunksWereKept(boolean kept, CopyState state) {
    Scene scene =
        Stories.calm()
            .killed("node3")
            .reports("lab", "node_wiped { node: 'node3' kept_chunks: " + kept + " }");
    assertThat(ChunkRows.at(scene.now()))
        .singleElement()
        .satisfies(row -> {
          assertThat(row.cell(NodeId.of(3)).state()).isEqualTo(state);
          assertThat(row.summary()).isEqualTo("2 of 3 copies, 1 wiped");
        });
  }

  @Test
  void aChainOfLinksIsNoQuorum() {
    Scene scene =
        Scene.five()
            .partition(List.of("node5"), List.of("node1", "node4"))
            .killed("node2")
            .killed("node3");
    assertThat(lines(scene, "all").get(0)).contains("no quorum").doesNotContain("✔");
  }

  @Test
  void aOneWayCutIsNoPartition() {
    Scene scene = Scene.five();
    List.of("node1", "node2", "node4", "node5").forEach(peer -> scene.cut("node3", peer));
    assertThat(picture(scene)).contains("cannot send", "one way").doesNotContain("║", "partition");
  }

  @Test
  void aBoxShowsTheWorstFaultOfItsNodeAndTheDetailsShowEach() {
    Scene scene =
        Stories.partition()
            .reports(
                "lab",
                "fault_set { node_rule { node: 'node2' disk_full: true skew_millis: 300000 } }")
            .reports("node3", "draining_set { index: 5 node: 'node4' on: true }");
    assertThat(lines(scene, "all").get(4)).contains("no quorum", "disk fu… +1", "draining");
    ViewOptions selected =
        ViewOptions.of("all", Theme.DARK).select(new Selection.OfNode(NodeId.of(2)));
    assertThat(
            String.join("\n", Frame.draw(new FrameSize(80, 24), scene.now(), selected, 0).lines()))
        .contains("cut off", "disk full", "clock +5m");
    assertThat(lines(scene, "all").get(1)).contains("node1 and node3 both");
  }

  @Test
  void aRefusedChunkEndsInACross() {
    Scene scene =
        Scene.five()
            .reports(
                "client", "chunk_sent { id { upload: 'u' } path: '/f' nodes: ['node2', 'node3'] }")
            .reports("node2", "chunk_stored { id { upload: 'u' } from: 'client' }");
    assertThat(picture(scene)).containsOnlyOnce("▶").doesNotContain("failed");
    scene.reports(
        "client",
        "chunk_written { id { upload: 'u' } replicas { node: 'node2' stored: true }"
            + " replicas { node: 'node3' } }");
    assertThat(picture(scene)).contains("too few: 1 of 2", "■ stored", "✘ failed");
  }

  @ParameterizedTest
  @CsvSource({
    "status: 200,✔ OK",
    "status: 503,✘ error 503",
    "status: 200 answer_lost: true,? unknown"
  })
  void anS3WriteIsInTheBoxOfTheClient(String outcome, String shown) {
    Scene scene =
        Stories.calm()
            .reports(
                "s3",
                "request_served { operation: 'PutObject' key: 'b/k' writes: true "
                    + outcome
                    + " }");
    assertThat(picture(scene)).contains("│ S3 Put b/k", " " + shown + " ─");
  }

  @Test
  void aCopyThatWasNeverStoredIsMissingFromTheCount() {
    Scene scene =
        Scene.five()
            .surveyed(1, 1)
            .reports("node1", "replication_counted { copies { wanted: 3 minimum: 2 } }");
    assertThat(ChunkRows.at(scene.now()))
        .filteredOn(ChunkRow::isDegraded)
        .extracting(ChunkRow::summary)
        .containsExactly("1 of 3 copies");
  }

  @Test
  void aReadThatFailsInItsLookupReplacesTheLastOk() {
    String failed = "operation_failed { id: 9 kind: 'stat' path: '/b' failure { code: %s } }";
    assertThat(picture(Stories.calm().reports("client", failed.formatted("NOT_FOUND"))))
        .contains("✔ OK");
    assertThat(picture(Stories.calm().reports("client", failed.formatted("NO_LEADER"))))
        .contains("read /b", "✘ failed");
  }
}
