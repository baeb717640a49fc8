// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sandstore.lab.chaos.workload.ClientObservation;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.Trace;
import sandstore.proto.NodeState;

/** For how long writes may fail after the leader is killed. */
final class AvailableWithMajorityTest {
  private static final long SECOND = 1_000_000_000;

  private final AvailableWithMajority invariant = new AvailableWithMajority();
  private final InvariantTracker tracker = new InvariantTracker(invariant, verdict -> {});
  private final Trace trace = new Trace();
  private ClusterView before = ClusterView.EMPTY;

  @BeforeEach
  void electNode1() {
    at(1, cluster -> cluster.up("raft", 3).wins(1, 1, 2, 3));
  }

  @Test
  void aHealthyClusterHasFiveSeconds() {
    at(100, cluster -> cluster.exited(1));
    assertLimitAt(105);
  }

  @Test
  void aKillDoesNotShortenTheTimeAfterARestart() {
    at(90, cluster -> cluster.exited(2));
    at(99, cluster -> cluster.spawned(2).state(2, NodeState.newBuilder().setTopology("raft"), 3));
    at(100, cluster -> cluster.exited(1));
    assertLimitAt(109);
  }

  @Test
  void aKillDoesNotShortenTheTimeAfterAPartition() {
    at(90, cluster -> cluster.cut("node1", "node2"));
    at(98, cluster -> cluster.healed("node1", "node2"));
    at(100, cluster -> cluster.exited(1));
    assertLimitAt(108);
  }

  private void at(long second, Consumer<Trace> events) {
    Trace.each(
        trace,
        events,
        (event, after) -> {
          invariant.onEvent(
              new LabEvent(after.order(), second * SECOND, event), before, after, tracker);
          before = after;
        });
  }

  private void assertLimitAt(long second) {
    invariant.onObservation(new ClientObservation.Failed(second * SECOND), tracker);
    invariant.judge(second * SECOND, 0, SECOND, 1, tracker);
    assertThat(tracker.isBroken()).isFalse();
    invariant.judge((second + 1) * SECOND, 0, SECOND, 1, tracker);
    assertThat(tracker.isBroken()).isTrue();
  }
}
