package sandstore.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.node.metadata.MemberTable;
import sandstore.node.placement.PlacementCandidate;
import sandstore.proto.Address;
import sandstore.proto.AdmitNode;
import sandstore.proto.Event;
import sandstore.proto.Health;
import sandstore.proto.HeartbeatRequest;
import sandstore.proto.Operation;
import sandstore.wire.AddressBook;
import sandstore.wire.Channels;
import sandstore.wire.LinkGate;
import sandstore.wire.NodeId;
import sandstore.wire.RpcTap;
import sandstore.wire.Token;
import sandstore.wire.settings.ElectionMode;
import sandstore.wire.settings.ListenAddress;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.settings.Timing;

class MembershipTest {
  private static final NodeId ONE = NodeId.of(1);
  private static final NodeId TWO = NodeId.of(2);
  private static final RpcTap.Rpc FROM_TWO = new RpcTap.Rpc(1, TWO, ONE, "AppendEntries");

  private final List<Event.KindCase> reported = new CopyOnWriteArrayList<>();
  private final PeerActivity signs = new PeerActivity();

  @TempDir private Path folder;

  @Test
  void aPeerHeardDuringTheReportOfItsDeathEndsAliveInTheEvents() throws Exception {
    try (Channels channels = channels();
        Membership membership = membership(channels)) {
      membership.start();

      await().until(() -> reported.contains(Event.KindCase.PEER_DEAD));
      await().until(() -> reported.contains(Event.KindCase.PEER_ALIVE));

      assertThat(List.copyOf(reported).subList(0, 2))
          .containsExactly(Event.KindCase.PEER_DEAD, Event.KindCase.PEER_ALIVE);
    }
  }

  @Test
  void noPeerIsKnownBeforeSomethingIsHeard() {
    try (Channels channels = channels();
        Membership membership = membership(channels)) {
      assertThat(membership.alive()).containsExactly(ONE);
      assertThat(membership.health(TWO)).isEqualTo(Health.HEALTH_UNKNOWN);

      signs.received(FROM_TWO);

      assertThat(membership.alive()).containsExactly(ONE, TWO);
    }
  }

  /** A node that leads right after it joined must not take later members for removed ones. */
  @Test
  void aNewMemberIsKnownBeforeTheFirstHeartbeat() {
    var admit = AdmitNode.newBuilder().setNode("node3").setZone("zone3").setGeneration(1);
    MemberTable table =
        MemberTable.EMPTY.after(Operation.newBuilder().setAdmitNode(admit).build(), 1);
    try (Channels channels = channels();
        Membership membership = membership(channels)) {
      membership.follow(() -> table);

      assertThat(membership.nodes()).containsExactly(ONE, TWO, NodeId.of(3));
      signs.received(new RpcTap.Rpc(2, NodeId.of(3), ONE, "AppendEntries"));
      assertThat(membership.alive()).containsExactly(ONE, NodeId.of(3));
    }
  }

  @Test
  void aPeerIsNotFullBeforeItsFirstHeartbeat() {
    try (Channels channels = channels();
        Membership membership = membership(channels)) {
      signs.received(FROM_TWO);
      assertThat(PlacementCandidate.assumedFreeBytes(membership.members().get(1)))
          .isGreaterThanOrEqualTo(256L << 20);

      var unused = membership.received(HeartbeatRequest.newBuilder().setNode("node2").build());
      assertThat(PlacementCandidate.assumedFreeBytes(membership.members().get(1))).isZero();
    }
  }

  /**
   * A kill can withdraw the address between its check and the heartbeat. Closed channels act like
   * that in every round.
   */
  @Test
  void aPeerIsConsideredDeadAlthoughItsHeartbeatCannotStart() {
    Channels channels = channels();
    channels.follow(
        AddressBook.of(
            List.of(
                Address.newBuilder().setNode(TWO.name()).setHost("127.0.0.1").setPort(1).build())));
    channels.close();
    try (Membership membership = membership(channels)) {
      membership.start();
      await().untilAsserted(() -> assertThat(reported).contains(Event.KindCase.PEER_DEAD));
    }
  }

  /** Delays the report of a death until a message of the dead peer is being handled. */
  private void report(Event.Builder event) {
    if (event.getKindCase() == Event.KindCase.PEER_DEAD) {
      Thread speaks = new Thread(() -> signs.received(FROM_TWO), "speaks");
      speaks.start();
      await()
          .until(() ->
              speaks.getState() == Thread.State.BLOCKED
                  || speaks.getState() == Thread.State.TERMINATED);
    }
    reported.add(event.getKindCase());
  }

  private static Channels channels() {
    return new Channels(ONE, Token.random(), new LinkGate(), RpcTap.SILENT);
  }

  private Membership membership(Channels channels) {
    return new Membership(
        settings(),
        channels,
        this::report,
        HeartbeatRequest::getDefaultInstance,
        signs,
        HeartbeatSchedule.PLAIN);
  }

  private NodeSettings settings() {
    return new NodeSettings(
        "test",
        ONE,
        "raft",
        List.of(ONE, TWO),
        List.of("zone1", "zone1"),
        2,
        1,
        "spread",
        65536,
        Timing.DEFAULT.with(Timing.Setting.SUSPECT_AFTER, Duration.ofMillis(100)),
        folder,
        folder.resolve("token"),
        0,
        true,
        1,
        true,
        ListenAddress.LOOPBACK,
        ElectionMode.AUTOMATIC);
  }
}
