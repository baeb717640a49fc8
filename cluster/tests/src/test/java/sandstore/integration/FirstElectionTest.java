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
import sandstore.proto.Role;
import sandstore.wire.NodeId;

/** A start takes one election, however slow the nodes are. */
@Tag("slow")
class FirstElectionTest {
  @TempDir Path folder;

  @Test
  @SuppressWarnings("try") // the subscription only needs to be closed
  void eachStartHasOneElectionAfterAllNodesAreUp() throws Exception {
    List<Integer> runningAtElections = new CopyOnWriteArrayList<>();
    try (TestLab lab = TestLab.withoutElections(folder);
        AutoCloseable subscription =
            lab.lab()
                .listen((event, view) -> {
                  if (event.event().hasElectionStarted()) {
                    runningAtElections.add(view.running().size());
                  }
                })) {
      lab.ok("up raft --nodes 7; expect term == 1");
      // A leader that shuts down gracefully sends TimeoutNow, which can start one more election.
      lab.ok("kill leader; down");
      lab.ok("up; expect term == 2");

      assertThat(runningAtElections).containsExactly(7, 7);
      assertThat(lab.cluster().faults().config().getStarting()).isFalse();
      assertThat(lab.view().running()).noneMatch(lab.view()::pending);
    }
  }

  private static long registeredNodes(TestLab lab) {
    return lab.cluster()
        .events()
        .snapshot()
        .available()
        .map(at -> at.event().getMemberRegistered().getNode())
        .filter(node -> !node.isEmpty())
        .distinct()
        .count();
  }

  @Test
  void lateVotesAndASilentLeaderCostNoTermUntilTheStartEnds() throws InterruptedException {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up raft --nodes 3");
      // A later entry would not reach the candidate in time, and the others would refuse its vote.
      await().until(() -> registeredNodes(lab) == 3);
      lab.awaitQuiet();
      lab.cluster().faults().setStarting(true);
      String candidate = lab.leader().equals("node2") ? "node1" : "node2";
      long term = lab.view().term() + 1;
      String leads = "leader == '" + candidate + "' && term == " + term;

      // Longer than a call and an election usually may take.
      lab.ok("slow all -> " + candidate + " 2200ms; elect " + candidate);
      lab.ok("expect " + leads + " within 60s");

      lab.ok("heal; isolate " + candidate);
      assertThat(lab.run("wait !(" + leads + ") within 2s").message()).contains("not true");

      lab.cluster().faults().setStarting(false);
      lab.cluster().faults().endStartupGrace();
      await()
          .until(() ->
              lab.view().hasNode(new NodeId(candidate), node -> node.role() == Role.FOLLOWER));
      lab.ok("expect leader != '' && term > " + term + " within 60s");
    }
  }
}
