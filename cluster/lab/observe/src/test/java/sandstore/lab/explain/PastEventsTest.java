package sandstore.lab.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import sandstore.lab.event.EventLog;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.VotesPicture;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.Trace;
import sandstore.lab.view.ViewCodec;
import sandstore.proto.ConfigurationChanged;
import sandstore.proto.Event;
import sandstore.proto.OperationFailed;

/** Neither load nor a change of members changes what the lab says about the past. */
final class PastEventsTest {
  private static final int RING = 256;

  private final EventLog log = new EventLog(RING, ClusterView.EMPTY);
  private final Trace trace = new Trace();

  private void play(Consumer<Trace> story) {
    Trace.each(
        trace, story, (event, after) -> log.add(new LabEvent(log.last() + 1, 0, event), after));
  }

  private void failover() {
    play(t -> t.up("raft", 3).wins(1, 1, 2, 3).exited(1).wins(2, 2, 3));
  }

  private void load(int entries) {
    for (int i = 1; i <= entries; i++) {
      long index = i;
      play(t -> t.appended(2, index, index, index, 2).committed(2, index).applied(2, index));
    }
  }

  private void configure(int node, long index, String... voters) {
    var change = ConfigurationChanged.newBuilder().setIndex(index).addAllVoters(List.of(voters));
    play(t -> t.node(node, Event.newBuilder().setConfigurationChanged(change)));
  }

  private Explanation why(String words) {
    return Questions.ask(List.of(words.split(" ", -1)), log.snapshot());
  }

  @Test
  void loadChangesNoAnswerAboutElectionsAndFaults() {
    failover();
    play(t -> t.cut("node3", "node1"));
    List<String> questions =
        List.of("leader", "leader node1", "leader node3", "term node2", "broken");
    List<Explanation> before = questions.stream().map(this::why).toList();

    load(20_000);

    assertThat(questions.stream().map(this::why)).containsExactlyElementsOf(before);
    assertThat(log.available().filter(e -> e.event().hasElectionStarted())).hasSize(2);
    assertThat(log.available().count()).as("events in memory").isLessThan(4_000);
    assertThat(log.droppedUpTo(Event.KindCase.ELECTION_STARTED)).isZero();
  }

  @Test
  void anAnswerSaysThatItsEventsWereDropped() {
    failover();
    load(2_000);
    assertThat(why("not committed 5").details())
        .containsExactly("the lab has dropped the events of its commit");
    assertThat(why("not committed 1999").details()).isEmpty();

    for (int i = 3; i < 6_000; i++) {
      long term = i;
      play(t -> t.wins(3, term, 2));
    }
    assertThat(why("leader node1").says()).contains("has dropped").doesNotContain("did not see");
    assertThat(VotesPicture.draw(trace.view()).get(0)).endsWith("has dropped any before term 5950");
  }

  @Test
  void aTimelineThatBeginsLateDeniesNothing() {
    failover();
    EventLog late = new EventLog(RING, ClusterView.EMPTY);
    late.add(new LabEvent(log.last(), 0, trace.last()), trace.view());

    assertThat(Questions.ask(List.of("leader"), late).says())
        .startsWith("node2 won the election for term 2");
    for (String words : List.of("leader", "failed", "slow", "garbage")) {
      assertThat(Questions.ask(List.of(words), late).says()).contains("has dropped");
    }
    assertThatThrownBy(() -> Questions.ask(List.of("chunk", "c0"), late))
        .hasMessageContaining("has dropped");
    assertThatThrownBy(() -> Questions.ask(List.of("request"), late))
        .hasMessageContaining("has dropped");
  }

  @Test
  void anOldFailureIsNotExplainedByAnEmptyState() {
    failover();
    play(t ->
        t.lab(Event.newBuilder().setOperationFailed(OperationFailed.newBuilder().setPath("/f"))));
    load(RING);

    assertThat(why("failed").says()).contains("/f did not happen");
    assertThat(why("failed").details())
        .containsExactly("the lab has dropped the state of the cluster at that time");
  }

  @Test
  void anElectionKeepsTheQuorumOfItsTime() {
    play(t -> t.up("raft", 3).campaigns(3, 1).wins(1, 2, 2));
    configure(1, 2, "node1", "node2", "node3", "node4");

    assertThat(why("leader").says()).endsWith("it got 2 votes and needed 2");
    assertThat(why("leader node3").says()).contains("it got 1 vote and needed 2");

    play(t -> t.wins(1, 3, 2, 3));
    ClusterView replayed = ViewCodec.view(ViewCodec.of(trace.view()), trace.view().order());
    assertThat(VotesPicture.draw(replayed))
        .containsSubsequence(
            "  node1 has 2 votes (2 of 3 needed): node1 node2",
            "  node1 has 3 votes (3 of 4 needed): node1 node2 node3");
  }

  @Test
  void anElectionThatTheViewHasDroppedKeepsItsQuorum() {
    play(t -> t.up("raft", 3).wins(1, 1, 2));
    configure(2, 2, "node1", "node2", "node3", "node4");
    for (int i = 2; i < 60; i++) {
      long term = i;
      play(t -> t.wins(2, term, 1, 3));
    }

    assertThat(why("leader node1").says()).contains("it got 2 votes and needed 2");
  }

  @Test
  void anEntryNeedsTheQuorumOfItsConfiguration() {
    play(t -> t.up("raft", 3).wins(1, 1, 2).appended(1, 1, 3, 1, 1));
    configure(1, 1, "node1", "node2", "node3");
    configure(1, 3, "node1", "node2", "node3", "node4");

    assertThat(why("not committed 2").says()).contains("2 are needed").doesNotContain("node4");
    assertThat(why("not committed 3").says()).contains("3 are needed", "node4");
  }
}
