// SPDX-License-Identifier: Apache-2.0
package sandstore.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.core.DecisionInputs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.proto.Event;
import sandstore.proto.HeldFate;
import sandstore.wire.HeldRpc;
import sandstore.wire.MessageHolds;
import sandstore.wire.NodeId;
import sandstore.wire.clock.Breakpoint;
import sandstore.wire.clock.BreakpointHit;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.clock.NamedTimer;

/** JRaft on a clock that stops. Time passes only in steps, so a busy machine starts no election. */
@Tag("slow")
class RaftClockTest {
  private Group group;
  private ClusterClock clock;
  private Group.Member leader;

  @BeforeEach
  void electALeaderWhileTheClockIsStopped(@TempDir Path folder) throws IOException {
    group = new Group(folder, 3);
    clock = group.shareClock();
    clock.stop();
    group.startAll();
    leader = group.member(1);
    assertThat(leader.journal.elect()).isEmpty();
    deliverUntil(() ->
        leader.journal.isCaughtUpLeader()
            && group.members().stream().allMatch(m -> m.state().getLastIndex() == 1));
  }

  @AfterEach
  void shutDownWhileTheClockIsStopped() {
    group.close();
    clock.close();
  }

  private void deliverUntil(BooleanSupplier done) {
    await()
        .pollInterval(Duration.ofMillis(5))
        .until(() -> {
          if (done.getAsBoolean()) {
            return true;
          }
          for (Group.Member member : group.members()) {
            MessageHolds holds = member.gate.holds();
            holds.release(holds.list().stream().map(HeldRpc::number).toList(), HeldFate.DELIVERED);
          }
          return false;
        });
  }

  private static long due(Group.Member member, NamedTimer.Kind kind) {
    return await()
        .until(
            () -> member.clock.timers().stream().filter(timer -> timer.kind() == kind).findFirst(),
            Optional::isPresent)
        .orElseThrow()
        .dueNanos();
  }

  private void stepTo(long clusterNanos) {
    clock.runTo(clusterNanos);
    await().until(() -> clock.state().isStopped());
  }

  private BreakpointHit awaitHit() {
    return await().until(() -> clock.state().hit(), Objects::nonNull);
  }

  @Test
  void bothLeasesOutlastAStopAndEndInClusterTime() {
    group.isolate(leader.id);
    long lag = clock.lagNanos();
    await().until(() -> clock.lagNanos() - lag > Group.ELECTION.toNanos());

    stepTo(clock.after(Group.ELECTION.toNanos() * 3 / 4)); // past one check of the majority
    assertThat(due(leader, NamedTimer.Kind.STEP_DOWN)).isGreaterThan(clock.nanos());
    assertThat(leader.journal.leads()).isTrue();
    var follower = NodeManager.getInstance().get("test-cluster", Peers.of(NodeId.of(2)));
    assertThat(new DecisionInputs(follower).hearsLeader()).isTrue();

    clock.runTo(clock.after(Duration.ofMinutes(1).toNanos()));
    await().until(() -> !leader.journal.leads() && !new DecisionInputs(follower).hearsLeader());
  }

  @Test
  void anElectionStartsAtItsListedTime() {
    group.isolate(NodeId.of(2));
    group.stop(NodeId.of(3));
    Group.Member follower = group.member(2);
    long due = due(follower, NamedTimer.Kind.ELECTION);
    clock.arm(Set.of(Breakpoint.ELECTION));

    stepTo(due - 1);
    assertThat(follower.events(Event.KindCase.PRE_VOTE_STARTED)).isEmpty();
    stepTo(due);
    assertThat(awaitHit())
        .isEqualTo(
            new BreakpointHit(Breakpoint.ELECTION, "node2", "started a pre-vote for term 2"));
  }

  @Test
  void aCommitHitsItsBreakpointBeforeTheAnswer() {
    clock.arm(Set.of(Breakpoint.COMMIT));
    var hitAtAnswer =
        leader.journal.propose(Group.makeFolder(1, 1)).thenApply(outcome -> clock.state().hit());
    deliverUntil(hitAtAnswer::isDone);

    assertThat(hitAtAnswer.join())
        .isEqualTo(new BreakpointHit(Breakpoint.COMMIT, "node1", "committed entry 2"));
  }
}
