package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.client.Call;
import sandstore.lab.event.LabEvent;
import sandstore.lab.reply.CommandResult;
import sandstore.proto.BeginRequest;
import sandstore.proto.DropRequest;
import sandstore.proto.Fence;
import sandstore.proto.RepairServiceGrpc;
import sandstore.proto.SetDraining;
import sandstore.wire.NodeId;

/** The same partition on primary and backups without consensus: an acknowledged write is lost. */
@Tag("slow")
final class SplitBrainTest {
  private static final String CHUNKS = "nodes[0].chunks + nodes[1].chunks + nodes[2].chunks";

  @TempDir Path folder;

  @Test
  void bothSidesAcknowledgeAndOneSideIsDiscarded() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      List<LabEvent> events = Collections.synchronizedList(new ArrayList<>());
      AutoCloseable listening = lab.lab().listen((e, v) -> events.add(e));
      lab.ok("up replicated --pace slow");
      lab.ok("wait leader == 'node1' within 30s");
      lab.ok("put --text before /before");
      lab.ok("partition node1,client | node2,node3");
      lab.ok("wait nodes.filter(n, n.role == 'primary').size() == 2 within 30s");
      lab.ok("put --text mine /mine --at node1");
      lab.ok("heal; partition node1 | node2,node3");
      lab.ok("put --text theirs /theirs --at node2");
      lab.ok("heal");
      lab.ok("wait nodes.filter(n, n.role == 'primary').size() == 1 within 30s");
      // Equal lengths say nothing here: both sides have written one entry. The loser's is struck
      // out.
      await()
          .atMost(Duration.ofSeconds(30))
          .until(() -> List.copyOf(events).stream().anyMatch(SplitBrainTest::strikesOutMine));
      lab.ok("wait nodes.filter(n, n.lastIndex == nodes[0].lastIndex).size() == 3 within 30s");

      // The loser's write was acknowledged, and is gone; the winner's is there.
      CommandResult mine = lab.run("get /mine MINE");
      assertThat(mine.status()).as(mine.message()).isEqualTo(2);
      lab.ok("get /theirs THEIRS");
      assertThat(Files.readString(lab.path("THEIRS"))).isEqualTo("theirs");
      ViewIsTrue.at("healed", lab);
      listening.close();
    }
  }

  @Test
  void olderFilesSurviveWhatTheLosingSideDid() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up replicated --pace slow --replicas 1; wait leader == 'node1' within 30s");
      lab.awaitHeartbeats();
      lab.ok("sample 1MiB old; mkdir /c; mkdir /v; policy /v --versions 1");
      List<String> paths = List.of("/removed", "/replaced", "/c/converted", "/v/dropped", "/moved");
      for (String path : paths) {
        lab.ok("put old " + path + " --chunk-size 64KiB");
      }
      lab.ok("put --text copies /copies --copies 3");
      lab.ok("partition node1,node2 | node3; wait leaders.size() == 2 within 30s");
      lab.ok("rm /removed --at node1; rm /copies --at node1; put --text new /replaced --at node1");
      lab.ok("policy /c --compress --convert --at node1");
      lab.ok("put --text second /v/dropped --at node1; put --text third /v/dropped --at node1");
      drainNode2AtNode1(lab);
      requireNode2ToKeepItsReplicas(lab);
      lab.ok("restart node2"); // its replay must delete nothing either

      lab.ok("heal; wait leaders.size() == 1 && leader == 'node3' within 30s");
      requireOldBytes(lab, paths);
      lab.ok("get /copies copy --from node1; get /copies copy --from node2");

      await("the chunks of the losing side are collected")
          .untilAsserted(
              () -> lab.ok("gc now --older 1ms; wait " + CHUNKS + " == 5 * 16 + 3 within 1s"));
      requireOldBytes(lab, paths);
      lab.ok("wait draining.size() == 0 within 30s");
    }
  }

  /** Moves the replicas of node2, so that they are excess replicas for the side of node1. */
  private static void drainNode2AtNode1(TestLab lab) {
    NodeId primary = NodeId.of(1);
    var calls = lab.cluster().calls();
    var drain = SetDraining.newBuilder().setNode("node2").setOn(true);
    var unused = calls.startRepair(primary, BeginRequest.newBuilder().setDraining(drain).build());
    // Not the condition "drained": it follows node3, the primary of the later term, at each count.
    await("node1 reports that node2 is drained")
        .until(() ->
            lab.cluster()
                .events()
                .snapshot()
                .available()
                .anyMatch(at -> at.event().getNodeDrained().getNode().equals("node2")));
    unused =
        calls.startRepair(
            primary, BeginRequest.newBuilder().setDraining(drain.setOn(false)).build());
    Call there = new Call(Optional.of(primary), Duration.ofSeconds(30), false);
    await()
        .untilAsserted(() ->
            assertThat(
                    lab.cluster().client().manifest("/moved", there).getManifest().getChunksList())
                .allMatch(chunk -> chunk.getReplicasCount() == 1));
    unused =
        calls.startRepair(
            primary,
            BeginRequest.newBuilder().setDraining(drain.setNode("node3").setOn(true)).build());
  }

  private static void requireNode2ToKeepItsReplicas(TestLab lab) {
    await()
        .untilAsserted(() -> {
          var node = lab.view().node(NodeId.of(2)).orElseThrow();
          var repair =
              RepairServiceGrpc.newBlockingStub(
                  lab.cluster().calls().chunks(node.id()).getChannel());
          var fence = Fence.newBuilder().setTerm(node.term()).setIndex(node.appliedIndex());
          assertThatThrownBy(() -> repair.drop(DropRequest.newBuilder().setFence(fence).build()))
              .hasMessageContaining("node2 keeps its replicas");
        });
  }

  private static void requireOldBytes(TestLab lab, List<String> paths) {
    for (String path : paths) {
      lab.ok("get " + path + " copy");
      assertThat(lab.path("copy")).as(path).hasSameBinaryContentAs(lab.path("old"));
    }
  }

  private static boolean strikesOutMine(LabEvent event) {
    return event.event().getEntriesTruncated().getOperationsList().contains("CommitFile /mine");
  }
}
