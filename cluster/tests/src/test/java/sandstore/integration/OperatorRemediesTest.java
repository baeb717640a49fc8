// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lab.health.Problems;
import sandstore.lab.reply.Style;
import sandstore.lab.view.NodeView;
import sandstore.proto.ConfigureRequest;
import sandstore.proto.Operation;
import sandstore.proto.ProposeRequest;
import sandstore.proto.RetireNode;
import sandstore.wire.NodeId;

/** The commands that repair a cluster work from half states, and lose no chunk. */
@Tag("slow")
final class OperatorRemediesTest {
  private static final NodeId NODE4 = NodeId.of(4);

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"raft", "replicated"})
  void wipeKeepsTheOnlyCopiesOfAQuarantinedNode(String topology) throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up " + topology + " --replicas 1 --chunk-size 64KiB --pace slow");
      putOnlyOnNode3(lab, "/f");
      lab.ok("repair --grace 10m --rate 64KiB");
      quarantine(lab, "node3");
      assertThat(Style.strip(String.join(" ", lab.result("start").text())))
          .startsWith("node3 is started, but quarantined")
          .contains("stop node3; wipe node3; start node3");
      lab.ok("stop node3; wipe node3; wipe node3; down; up");
      lab.ok("wait underReplicated == 0 within 60s");
      assertIntact(lab, "/f");

      lab.ok("kill node3; wipe node3");
      assertThat(lab.cluster().recovery().home().nodes().keptChunks(NodeId.of(3)).exist())
          .as("the wipe of a sound node is a fault")
          .isFalse();
    }
  }

  @Test
  void aForcedRecoveryKeepsTheChunksOfQuarantinedNodes() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft --replicas 1 --chunk-size 64KiB; transfer node1");
      putOnlyOnNode3(lab, "/f");
      put(lab, "/coded", " --code 2+1");
      quarantine(lab, "node2", "node3");
      lab.ok("recover --force");
      assertThat(lab.result("recovery").fields().get("unreadableFiles")).isEqualTo(0L);
      assertThat(lab.run("undo").message()).startsWith("undo cannot take back \"recover --force\"");
      assertThat(lab.view().running()).hasSize(1);
      assertThat(lab.run("member remove node2").message()).contains("its kept chunks");
      lab.ok("down; up --survivors");
      assertThat(lab.view().nodeIds(NodeView::wiped)).hasSize(2);
      lab.ok("start all; expect voters.size() == 3");
      assertIntact(lab, "/f");
      assertIntact(lab, "/coded");
      assertThat(Problems.of(lab.view()))
          .anyMatch(problem -> problem.remedy().contains("recover --confirm"));
      lab.ok("recover --confirm");
      assertThat(lab.view().admin().getRecoveryUnconfirmed()).isFalse();
    }
  }

  @Test
  void repeatingACommandCompletesIt() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft; transfer node1");
      var changes = lab.cluster().membershipChanges();
      for (String step : List.of("is admitted", "has caught up")) {
        assertThatThrownBy(() -> changes.add(null, null, false, stopAt(step)))
            .isInstanceOf(CancellationException.class);
      }
      lab.cluster().settle();
      assertThat(Problems.of(lab.view()))
          .anyMatch(problem -> problem.remedy().contains("member add node4"));
      lab.ok("member add; expect voters.size() == 4 && nodes.size() == 4");

      lab.ok("kill node4; wipe node4");
      assertThatThrownBy(() -> changes.add(NODE4, null, false, stopAt("is a learner")))
          .isInstanceOf(CancellationException.class);
      lab.ok("start node4; expect voters.size() == 4");

      retireOnlyInTheLog(lab, 2);
      lab.ok("member add node4; expect voters.size() == 4");
      retireOnlyInTheLog(lab, 3);
      lab.ok("member remove node4; expect voters.size() == 3 && nodes.size() == 3");
    }
  }

  private static Consumer<String> stopAt(String step) {
    return reported -> {
      if (reported.contains(step)) {
        throw new CancellationException(reported);
      }
    };
  }

  private static void retireOnlyInTheLog(TestLab lab, long generation) throws Exception {
    lab.awaitHeartbeats();
    var leader = lab.cluster().calls().members(NodeId.of(1), Duration.ofSeconds(60));
    var removed =
        leader.configure(
            ConfigureRequest.newBuilder()
                .setStep(ConfigureRequest.Step.REMOVE)
                .setNode("node4")
                .setGeneration(generation)
                .build());
    assertThat(removed.getVotersList()).hasSize(3);
    lab.ok("kill node4; wait voters.size() == 3 within 30s");
    var retire = RetireNode.newBuilder().setNode("node4").setGeneration(generation);
    var retired =
        leader.decide(
            ProposeRequest.newBuilder()
                .setOperation(Operation.newBuilder().setRetireNode(retire))
                .build());
    assertThat(retired.getResult().hasFailure()).isFalse();
  }

  private static void putOnlyOnNode3(TestLab lab, String path) throws Exception {
    lab.awaitHeartbeats();
    lab.ok("drain node1; drain node2");
    put(lab, path, "");
    lab.ok("drain node1 --off; drain node2 --off");
  }

  private static void put(TestLab lab, String path, String options) throws Exception {
    lab.ok("put " + lab.bigFile(path.substring(1), 1 << 20) + " " + path + options);
    lab.ok("wait nodes.all(n, n.appliedIndex == node(leader).lastIndex) within 30s");
  }

  private static void quarantine(TestLab lab, String... nodes) {
    lab.ok("stop " + String.join(",", nodes));
    for (String node : nodes) {
      lab.ok(
          "corrupt %1$s log; start %1$s; wait node('%1$s').process == 'quarantined' within 30s"
              .formatted(node));
    }
  }

  private static void assertIntact(TestLab lab, String path) {
    Path copy = lab.path(path.substring(1) + ".read");
    lab.ok("get " + path + " " + copy);
    assertThat(copy).hasSameBinaryContentAs(lab.path(path.substring(1)));
  }
}
