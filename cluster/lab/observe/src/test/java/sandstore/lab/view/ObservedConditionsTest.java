// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import sandstore.proto.Event;
import sandstore.proto.NodeState;
import sandstore.wire.NodeId;
import sandstore.wire.member.NodeCondition;

/** The conditions that the lab derives from events. */
final class ObservedConditionsTest {
  private final Trace trace = new Trace().up("raft", 3).wins(1, 1, 2);

  private Set<NodeCondition> conditions(int node) {
    ClusterView attached = ViewCodec.view(ViewCodec.of(trace.view()), trace.view().order());
    return attached.abilities(NodeId.of(node)).conditions();
  }

  @Test
  void aFailedFsyncLastsUntilTheRestart() {
    Event.Builder event = Event.newBuilder();
    event.getDiskFailedBuilder().setRefusesChunks(true);
    trace.node(2, event);
    assertThat(conditions(2)).containsExactly(NodeCondition.FSYNC_FAILED);

    trace.exited(2).spawned(2);
    assertThat(conditions(2)).containsExactly(NodeCondition.STARTING);
  }

  @Test
  void aRunningNodeOutsideTheGroupIsHalfAdded() {
    trace.spawned(4).state(4, NodeState.newBuilder().setTopology("raft"), 3);
    assertThat(conditions(4)).containsExactly(NodeCondition.JOINING);
  }

  @Test
  void anIsolatedLeaderIsCutOffAndTheMajorityIsNot() {
    trace.cut("node1", "node2");
    assertThat(conditions(2)).containsExactly(NodeCondition.CUT_OFF);

    trace.cut("node1", "node3");
    assertThat(conditions(1)).containsExactly(NodeCondition.CUT_OFF);
    assertThat(conditions(2)).isEmpty();
  }
}
