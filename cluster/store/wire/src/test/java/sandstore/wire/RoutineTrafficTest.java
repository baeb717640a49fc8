// SPDX-License-Identifier: Apache-2.0
package sandstore.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sandstore.proto.ChunkId;
import sandstore.proto.LinkRule;
import sandstore.proto.ReportRequest;
import sandstore.proto.RpcDetail;
import sandstore.wire.clock.ClusterClock;

class RoutineTrafficTest {
  private static final Link LINK = new Link(NodeId.of(1), NodeId.of(2));

  private final ClusterClock clock = ClusterClock.inMemory();
  private final LinkGate gate = new LinkGate(clock);
  private final RoutineTraffic routine =
      new RoutineTraffic(
          gate,
          LINK,
          new RpcTap() {
            @Override
            public RpcDetail detail(Object message) {
              return (RpcDetail) message;
            }
          });

  @BeforeEach
  void stopAfterAHeartbeat() {
    routine.answered("Heartbeat", heartbeat(2, 7, 7));
    clock.stop();
  }

  private static RpcDetail heartbeat(long term, long previousIndex, long committed) {
    return RpcDetail.newBuilder()
        .setTerm(term)
        .setPreviousIndex(previousIndex)
        .setCommitted(committed)
        .build();
  }

  private ClockWait decide(String kind, RpcDetail request) {
    return routine.ofRequest(new RpcTap.Rpc(1, LINK.from(), LINK.to(), kind), request, request);
  }

  @Test
  void aHeartbeatWaitsOnlyIfItChangesTheFollower() {
    assertThat(decide("Heartbeat", heartbeat(2, 7, 7))).isEqualTo(ClockWait.NONE);
    assertThat(decide("Heartbeat", heartbeat(2, 7, 8)))
        .as("it lacks entry 8")
        .isEqualTo(ClockWait.NONE);
    assertThat(decide("Heartbeat", heartbeat(2, 8, 8))).isEqualTo(ClockWait.FULL);
    assertThat(decide("Heartbeat", heartbeat(3, 7, 7))).isEqualTo(ClockWait.FULL);
    routine.answered("AppendEntries", heartbeat(3, 7, 7));
    assertThat(decide("Heartbeat", heartbeat(3, 7, 7))).isEqualTo(ClockWait.NONE);
  }

  @Test
  void onACutLinkEntriesWaitButHeartbeatsDoNot() {
    gate.obey(
        LinkRules.of(
            List.of(LinkRule.newBuilder().setFrom("node1").setTo("node2").setCut(true).build())));
    RpcDetail news = heartbeat(3, 8, 8);
    assertThat(decide("Heartbeat", news)).isEqualTo(ClockWait.NONE);
    assertThat(decide("AppendEntries", news.toBuilder().setEntries(1).build()))
        .isEqualTo(ClockWait.FULL);
    gate.obey(LinkRules.NONE);
    assertThat(decide("Heartbeat", news)).isEqualTo(ClockWait.FULL);
  }

  @Test
  void aReportWaitsOnlyIfItTellsAnotherNodeOfDamage() {
    var toLeader = new RpcTap.Rpc(1, LINK.from(), LINK.to(), "Report");
    var toItself = new RpcTap.Rpc(2, LINK.to(), LINK.to(), "Report");
    ReportRequest damage =
        ReportRequest.newBuilder().addFaulty(ChunkId.getDefaultInstance()).build();
    assertThat(RoutineTraffic.alwaysPasses(toLeader, damage)).isFalse();
    assertThat(RoutineTraffic.alwaysPasses(toLeader, ReportRequest.getDefaultInstance())).isTrue();
    assertThat(RoutineTraffic.alwaysPasses(toItself, damage)).isTrue();
  }

  @Test
  void theReplyToAHeartbeatWaitsOnlyIfItRefuses() {
    RpcDetail refusal = RpcDetail.newBuilder().setTerm(3).build();
    RpcDetail success = refusal.toBuilder().setSuccess(true).build();
    assertThat(RoutineTraffic.ofReply("Heartbeat", refusal, clock.state()))
        .isEqualTo(ClockWait.FULL);
    assertThat(RoutineTraffic.ofReply("Heartbeat", success, clock.state()))
        .isEqualTo(ClockWait.NONE);
    assertThat(RoutineTraffic.ofReply("AppendEntries", success, clock.state()))
        .isEqualTo(ClockWait.FULL);
  }

  @Test
  void idleHeartbeatsTravelOnlyWhenTheyCanBeWatched() {
    clock.run(0.1);
    assertThat(decide("Heartbeat", heartbeat(2, 7, 7))).isEqualTo(ClockWait.ROUTINE);
    assertThat(decide("MemberHeartbeat", RpcDetail.getDefaultInstance())).isEqualTo(ClockWait.NONE);
    clock.run(0.5);
    assertThat(decide("Heartbeat", heartbeat(2, 7, 7))).isEqualTo(ClockWait.NONE);
  }
}
