package sandstore.lab.eventtext;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.Trace;
import sandstore.proto.Event;
import sandstore.proto.NodeStalled;
import sandstore.proto.PeerSuspected;
import sandstore.proto.Role;

class EventNotifierTest {
  private EventNotifier desk = new EventNotifier(ClusterView.EMPTY);
  private final List<String> printed = new ArrayList<>();
  private long now = 10_000;

  @Test
  void whatComesTogetherIsOneLineASecond() {
    Trace trace = known(new Trace().up("raft", 5).wins(1, 1, 2, 3, 4, 5));
    suspects(trace, 2, 500);
    for (int i = 0; i < 12; i++) {
      suspects(trace, 3 + i % 3, 600 + i);
    }
    happens(trace, t -> t.campaigns(3, 2));
    happens(trace, t -> t.role(3, Role.LEADER, 2));
    waits(999);
    waits(1);
    waits(5_000);

    assertThat(printed)
        .containsExactly(
            "10000 NOTE node2 heard nothing from node1 for 500 ms and suspects that it is down",
            "11000 NOTE node3 won the election for term 2");
  }

  @Test
  void routineAndRepeatedEventsAreNoNews() {
    Trace trace = known(new Trace().up("raft", 3));
    happens(trace, t -> t.exited(3));
    suspects(trace, 2, 500);
    Event again = trace.last();
    waits(2_000);
    happens(trace, t -> t.fold(again));
    waits(2_000);

    assertThat(printed).hasSize(1);
  }

  @Test
  void twoPrimariesAreLoudAndComeFirst() {
    Trace trace = known(new Trace().up("replicated", 3));
    happens(trace, t -> t.role(1, Role.PRIMARY, 1));
    suspects(trace, 2, 900);
    happens(trace, t -> t.role(2, Role.PRIMARY, 2));
    waits(1_000);
    waits(1_000);

    assertThat(printed)
        .containsExactly(
            "10000 NOTE node1 made itself primary in term 1",
            "11000 LOUD two primaries, node1 and node2: the writes that one of them acknowledges"
                + " will be lost",
            "12000 NOTE node2 made itself primary in term 2 (other events: 1; type events)");
  }

  @Test
  void aDelayedSuspicionIsNotPrintedAfterTheHeal() {
    Trace trace = known(new Trace().up("raft", 3).cut("node1", "node3"));
    suspects(trace, 2, 500);
    suspects(trace, 3, 600);
    happens(trace, t -> t.healed("node1", "node3"));
    waits(2_000);

    assertThat(printed).hasSize(1);
  }

  @Test
  void aNodeThatStartsSlowlyIsNotCalledDead() {
    Trace trace = known(new Trace().up("raft", 3).exited(2).exited(3).spawned(3));
    for (String peer : List.of("node3", "node2")) {
      var dead = Event.newBuilder();
      dead.getPeerDeadBuilder().setPeer(peer).setSilentMillis(3000);
      happens(trace, t -> t.node(1, dead));
      waits(2_000);
    }

    assertThat(printed).singleElement().asString().contains("from node2");
  }

  @Test
  void aBusyMachineIsNamedOnce() {
    Trace trace = known(new Trace().up("raft", 3));
    NodeStalled stall = NodeStalled.newBuilder().setMillis(1300).setBusy(true).build();
    happens(
        trace,
        t -> t.node(3, Event.newBuilder().setNodeStalled(stall.toBuilder().setPaused(true))));
    happens(trace, t -> t.node(1, Event.newBuilder().setNodeStalled(stall)));
    happens(trace, t -> t.node(2, Event.newBuilder().setNodeStalled(stall)));
    waits(2_000);

    assertThat(printed)
        .singleElement()
        .asString()
        .contains("node1 did not run for 1.3 s: the machine was busy", "--pace slow");
  }

  @Test
  void aBrokenInvariantIsLoud() {
    Trace trace = known(new Trace().up("raft", 3).wins(1, 1, 2, 3));
    happens(trace, t -> t.role(2, Role.LEADER, 1));

    assertThat(printed)
        .containsExactly("10000 LOUD safety violation: two leaders in term 1: node1 and node2");
  }

  private Trace known(Trace trace) {
    desk = new EventNotifier(trace.view());
    return trace;
  }

  private void suspects(Trace trace, int by, long millis) {
    happens(
        trace,
        t ->
            t.node(
                by,
                Event.newBuilder()
                    .setPeerSuspected(
                        PeerSuspected.newBuilder().setPeer("node1").setSilentMillis(millis))));
  }

  private void happens(Trace trace, Consumer<Trace> event) {
    Trace.each(trace, event, (e, after) -> print(desk.take(e, after, now)));
  }

  private void waits(long millis) {
    now += millis;
    print(desk.due(now));
  }

  private void print(java.util.Optional<EventNotifier.Line> line) {
    line.ifPresent(l -> printed.add(now + " " + l.importance() + " " + l.text()));
  }
}
