// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sandstore.proto.Event;
import sandstore.proto.NodeState;
import sandstore.wire.chunk.FaultTolerance;

/** Four voters in two zones, and chunks that survive two nodes or one zone. */
final class SurvivalTest {
  private final Trace trace = new Trace();

  @BeforeEach
  void start() {
    for (int n = 1; n <= 4; n++) {
      trace
          .spawned(n)
          .state(n, NodeState.newBuilder().setTopology("raft").setZone("zone" + n % 2), 4);
    }
    trace.wins(1, 1, 2, 3);
  }

  @Test
  void aZoneWithHalfOfTheVotersLimitsAvailability() {
    ClusterView view = counted("node1", "node2", "node3", "node4");

    assertThat(SurvivalText.ofStore(view))
        .containsExactly(
            "all data survives the loss of any one zone",
            "the cluster stays available if 1 node fails (needs 3 of 4 voters)");
    assertThat(ViewCodec.view(ViewCodec.of(view), view.order())).isEqualTo(view);
  }

  @Test
  void aVoterThatIsCutOffDoesNotCount() {
    trace.cut("node4", "node1");

    assertThat(SurvivalText.ofStore(counted("node1", "node2", "node3")))
        .contains("the next node failure can make the cluster unavailable (needs 3 of 4 voters)");
  }

  @Test
  void aToleranceNamesNodesAndZones() {
    assertThat(SurvivalText.tolerates(new FaultTolerance(2, 1), trace.view()))
        .isEqualTo("tolerates 2 node failures or 1 zone failure");
    assertThat(SurvivalText.tolerates(new FaultTolerance(1, 0), trace.view()))
        .isEqualTo("tolerates 1 node failure, but no zone failure");
  }

  @Test
  void aWriteWarnsOnlyIfOneFailureIsTooMany() {
    var threeCopies = new FaultTolerance(2, 1);
    assertThat(SurvivalText.warning(threeCopies, trace.view())).isEmpty();
    assertThat(SurvivalText.warning(new FaultTolerance(0, 0), trace.view()).orElseThrow())
        .contains("no redundancy");
    assertThat(SurvivalText.warning(threeCopies, trace.exited(4).view()))
        .hasValue(
            "the next node failure can make the file unavailable, but loses no data (needs 3 of 4 voters)");
  }

  @Test
  void aPromiseEndsWithTheNextFault() {
    assertThat(Survival.ofStore(counted("node1", "node2", "node3", "node4"))).isPresent();
    assertThat(Survival.ofStore(trace.exited(4).view())).isEmpty();
  }

  @Test
  void aCountOfZeroWaitsUntilTheLeaderHasHeardAReturningNode() {
    trace.exited(4);
    assertThat(counted("node1", "node2", "node3").underReplicated()).hasValue(0);
    trace.spawned(4);
    assertThat(counted("node1", "node2", "node3").underReplicated()).isEmpty();
  }

  private ClusterView counted(String... alive) {
    Event.Builder event = Event.newBuilder();
    event
        .getReplicationCountedBuilder()
        .addAllBelievedAlive(List.of(alive))
        .getToleranceBuilder()
        .setNodes(2)
        .setZones(1);
    return trace.node(1, event).view();
  }
}
