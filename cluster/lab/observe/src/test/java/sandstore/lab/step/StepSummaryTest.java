// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.EventFold;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.proto.ClockChanged;
import sandstore.proto.Event;
import sandstore.proto.FaultSet;
import sandstore.proto.LinkRule;
import sandstore.proto.NodeExited;
import sandstore.proto.NodeState;
import sandstore.proto.PendingTimer;
import sandstore.proto.Role;
import sandstore.proto.RpcDetail;
import sandstore.proto.RpcHeld;
import sandstore.proto.TimersListed;
import sandstore.wire.NodeId;
import sandstore.wire.rpc.RpcKinds;

final class StepSummaryTest {
  private static final NodeId NODE1 = new NodeId("node1");

  private final List<Event> events = new ArrayList<>();
  private ClusterView view = ClusterView.EMPTY;

  private StepEffects report(String node, Event.Builder event) {
    Event whole = event.setNode(node).setIncarnation(1).setSequence(events.size() + 1L).build();
    events.add(whole);
    view = EventFold.fold(view, whole);
    return new StepEffects(List.copyOf(events), view);
  }

  private static RpcHeld.Builder call(String kind) {
    return RpcHeld.newBuilder().setId(7).setKind(kind).setFrom("node1").setTo("node2");
  }

  @Test
  void aRequestIsOpenUntilItsReceiverHasReacted() {
    Held request = new Held(1, NODE1, call("Fetch").build());
    var silent = new StepEffects(List.of(), view);
    assertThat(silent.completes(request)).isFalse();
    assertThat(StepSummary.ofDelivery(request, silent)).endsWith("has not reacted so far");

    var refusal =
        call("Fetch")
            .setReply(true)
            .setDetail(RpcDetail.newBuilder().setFailure("the disk is full"));
    StepEffects refused = report("node2", Event.newBuilder().setRpcHeld(refusal));
    assertThat(refused.completes(request)).isTrue();
    assertThat(StepSummary.ofDelivery(request, refused))
        .isEqualTo(
            "node2 gets node1's request to restore a missing copy, so it refuses (the disk is full)");
  }

  @Test
  void aCutLinkEndsTheStepOfEachKindOfMessage() {
    var cut = LinkRule.newBuilder().setFrom("node1").setTo("node2").setCut(true);
    StepEffects effects =
        report("lab", Event.newBuilder().setFaultSet(FaultSet.newBuilder().setRule(cut)));
    for (String kind : RpcKinds.all()) {
      Held request = new Held(1, NODE1, call(kind).build());
      assertThat(effects.completes(request)).isTrue();
      assertThat(StepSummary.ofDelivery(request, effects))
          .matches("node2 does not get .*node1.*, because the link is cut");
    }
  }

  @Test
  void anElectionTimerMattersOnlyWithoutALeader() {
    report(
        "node1",
        Event.newBuilder().setNodeState(NodeState.newBuilder().setRole(Role.LEADER).setTerm(1)));
    report(
        "node2",
        Event.newBuilder().setNodeState(NodeState.newBuilder().setRole(Role.FOLLOWER).setTerm(1)));
    report("lab", Event.newBuilder().setClockChanged(ClockChanged.getDefaultInstance()));
    var timer =
        PendingTimer.newBuilder().setNode("node2").setKind("ELECTION").setDueNanos(1_200_000_000);
    report("lab", Event.newBuilder().setTimersListed(TimersListed.newBuilder().addTimers(timer)));
    assertThat(NextSteps.of(view, 0).isIdle()).isTrue();

    report("lab", Event.newBuilder().setNodeExited(NodeExited.newBuilder().setNode("node1")));
    assertThat(StepSummary.ofSilence(0, NextSteps.of(view, 9_000_000_000L), view))
        .endsWith("next: election timeout of node2 in 1.2 s");
  }
}
