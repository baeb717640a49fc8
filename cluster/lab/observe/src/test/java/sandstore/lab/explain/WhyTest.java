package sandstore.lab.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import sandstore.lab.event.EventLog;
import sandstore.lab.event.LabEvent;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.Trace;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkStored;
import sandstore.proto.Event;
import sandstore.proto.FileCommitted;
import sandstore.proto.LeaderStepped;
import sandstore.proto.ReplicaCorrupt;
import sandstore.proto.Role;
import sandstore.proto.RpcDetail;
import sandstore.proto.RpcHeld;
import sandstore.proto.RuleApplied;
import sandstore.wire.GoldenFile;

/** Answers and their chains, for timelines built event by event. */
class WhyTest {
  private static final String UPLOAD = "00000000000000aa";

  /** A story that can be replayed without one of its events. */
  private static List<Event> eventsOf(java.util.function.Consumer<Trace> story) {
    List<Event> events = new ArrayList<>();
    Trace.each(new Trace(), story, (event, after) -> events.add(event));
    return events;
  }

  private static EventLog log(List<Event> events) {
    EventLog log = new EventLog(1000, ClusterView.EMPTY);
    ClusterView view = ClusterView.EMPTY;
    long order = 0;
    for (Event event : events) {
      view = sandstore.lab.view.EventFold.fold(view, event);
      log.add(new LabEvent(++order, order, event), view);
    }
    return log;
  }

  private static Explanation ask(Question question, String words, List<Event> events) {
    return question.answer(words.isEmpty() ? List.of() : List.of(words.split(" ")), log(events));
  }

  private static String text(Explanation explanation) {
    return explanation.says()
        + "\n"
        + explanation.chain().stream()
            .map(b -> b.id() + " " + b.says())
            .collect(Collectors.joining("\n"));
  }

  /** Each id is that of the event; without any of them the answer is another one. */
  private static void holdsOnlyFor(Question question, String words, List<Event> events) {
    Explanation explanation = ask(question, words, events);
    assertThat(explanation.chain()).isNotEmpty();
    for (Explanation.Citation because : explanation.chain()) {
      long order = because.event().order();
      assertThat(because.event().event()).isEqualTo(events.get((int) order - 1));
      List<Event> without = new ArrayList<>(events);
      without.remove((int) order - 1);
      String other;
      try {
        other = sentences(ask(question, words, without));
      } catch (UsageException e) {
        other = String.valueOf(e.getMessage());
      }
      assertThat(other).as("without %s", because.id()).isNotEqualTo(sentences(explanation));
    }
  }

  private static String sentences(Explanation explanation) {
    return explanation.says()
        + explanation.chain().stream()
            .map(Explanation.Citation::says)
            .collect(Collectors.joining("\n"));
  }

  private static void aLeaderIsKilled(Trace trace) {
    trace.up("raft", 3).wins(1, 1, 2, 3).exited(1).wins(2, 2, 3);
  }

  @Test
  void itLeadsSinceTheOneBeforeItEnded() {
    List<Event> events = eventsOf(WhyTest::aLeaderIsKilled);
    GoldenFile.verify(
        "why/it-leads-since-the-one-before-it-ended",
        text(ask(new LeaderQuestion(), "node2", events)));
    holdsOnlyFor(new LeaderQuestion(), "node2", events);
  }

  @Test
  void aVoteThatArrivesLateStandsBeforeTheWin() {
    List<Event> events = new ArrayList<>();
    for (Event event : eventsOf(WhyTest::aLeaderIsKilled)) {
      events.add(event.toBuilder().setNanos(events.size()).build());
    }
    String inOrder = sentences(ask(new LeaderQuestion(), "node2", events));
    Event vote =
        events.stream()
            .filter(e -> e.getNode().equals("node3") && e.getVoteCast().getTerm() == 2)
            .findFirst()
            .orElseThrow();
    events.remove(vote);
    events.add(vote);

    assertThat(sentences(ask(new LeaderQuestion(), "node2", events)))
        .isEqualTo(inOrder)
        .containsSubsequence("node3 voted for node2", "node2 won");
  }

  @Test
  void aVotersLogCountsAsItWasBeforeItsVote() {
    List<Event> events =
        eventsOf(trace -> {
          trace.up("raft", 3).wins(1, 1, 2, 3);
          trace.appended(1, 1, 2, 1, 1).appended(2, 1, 2, 1, 1).appended(3, 1, 1, 1, 1);
          trace.term(3, 2).votes(3, 2, 2).appended(3, 2, 2, 2, 1); // these arrive early
          trace.wins(2, 2, 1);
        });
    assertThat(ask(new LeaderQuestion(), "node2", events).details())
        .singleElement()
        .asString()
        .startsWith("node3 could not have won then: its log ended at entry 1");
  }

  @Test
  void unnamedItIsTheOneThatLeadsNow() {
    List<Event> events = eventsOf(WhyTest::aLeaderIsKilled);
    assertThat(ask(new LeaderQuestion(), "", events))
        .isEqualTo(ask(new LeaderQuestion(), "node2", events));
  }

  @Test
  void itLedUntilItEnded() {
    List<Event> events = eventsOf(WhyTest::aLeaderIsKilled);
    assertThat(ask(new LeaderQuestion(), "node1", events).says())
        .isEqualTo(
            "node1 led in term 1: it started an election because no leader was known; it got 3 votes"
                + " and needed 2; it has exited since, and node2 took over in term 2");
    holdsOnlyFor(new LeaderQuestion(), "node1", events);
  }

  @Test
  void itDidNotWin() {
    List<Event> events =
        eventsOf(trace ->
            trace
                .up("raft", 5)
                .wins(1, 1, 2, 3, 4, 5)
                .exited(1)
                .campaigns(4, 2)
                .campaigns(5, 2)
                .term(3, 2)
                .votes(3, 2, 5));
    assertThat(ask(new LeaderQuestion(), "node4", events).says())
        .isEqualTo(
            "node4 started an election for term 2 and has not won: it got 1 vote and needed 3;"
                + " no node leads");
    assertThat(ask(new LeaderQuestion(), "node3", events).says())
        .isEqualTo("the lab did not see node3 start an election; no node leads");
    holdsOnlyFor(new LeaderQuestion(), "node4", events);
  }

  @Test
  void aVoteThatWasNotSeenIsSaidSo() {
    List<Event> events = eventsOf(WhyTest::aLeaderIsKilled);
    events.removeIf(e -> e.getNode().equals("node3") && e.getVoteCast().getTerm() == 2);
    assertThat(ask(new LeaderQuestion(), "node2", events).says())
        .endsWith("it needed 2 votes, of which the lab saw 1");
  }

  private static RpcHeld append(int to) {
    return RpcHeld.newBuilder()
        .setId(9)
        .setFrom("node1")
        .setTo("node" + to)
        .setKind("AppendEntries")
        .setHeld(1)
        .setDetail(RpcDetail.newBuilder().setTerm(1).setPreviousIndex(1).setEntries(1))
        .build();
  }

  /** node1 leads and has entry 2; what would bring it to node2 waits, and node3 has ended. */
  private static void anEntryWaits(Trace trace) {
    trace
        .up("raft", 3)
        .wins(1, 1, 2, 3)
        .appended(1, 1, 1, 1, 1)
        .appended(2, 1, 1, 1, 1)
        .committed(1, 1)
        .exited(3)
        .appended(1, 2, 2, 2, 1)
        .node(1, Event.newBuilder().setRpcHeld(append(2)));
  }

  @Test
  void whatWaitsKeepsAnEntryFromBeingCommitted() {
    List<Event> events = eventsOf(WhyTest::anEntryWaits);
    GoldenFile.verify(
        "why/what-waits-keeps-an-entry-from-being-committed",
        text(ask(new CommitQuestion(), "committed 2", events)));
    holdsOnlyFor(new CommitQuestion(), "committed 2", events);
  }

  @Test
  void itIsCommittedOrNotThereAtAll() {
    List<Event> events = eventsOf(WhyTest::anEntryWaits);
    assertThat(ask(new CommitQuestion(), "committed 1", events).says())
        .isEqualTo("entry 1 is committed");
    assertThat(ask(new CommitQuestion(), "committed 3", events).says())
        .isEqualTo("node1 leads, and its log ends at 2: it has no entry 3");
    holdsOnlyFor(new CommitQuestion(), "committed 1", events);
    holdsOnlyFor(new CommitQuestion(), "committed 3", events);
  }

  @Test
  void aMajorityOfCopiesOfAnEarlierTermIsNoCommit() {
    List<Event> events =
        eventsOf(trace ->
            trace
                .up("raft", 3)
                .wins(1, 1, 2, 3)
                .appended(1, 1, 1, 1, 1)
                .wins(2, 2, 3)
                .wins(1, 3, 3)
                .appended(3, 1, 1, 1, 1));
    assertThat(ask(new CommitQuestion(), "committed 1", events).says())
        .isEqualTo(
            "node1, node3 have entry 1, which is a majority; but it is of term 1, and a leader"
                + " counts copies only for entries of its own term, 3 (Raft 5.4.2)");
    holdsOnlyFor(new CommitQuestion(), "committed 1", events);
  }

  /** node1 is primary and has entry 2; node3 has been taken out of those in sync. */
  private static void aPrimaryWaits(Trace trace) {
    trace
        .up("replicated", 3)
        .primary(1, 1, "every in-sync node is running, and its log is longest")
        .appended(1, 1, 1, 1, 1)
        .appended(2, 1, 1, 1, 1)
        .replicator(1, 2, 1, "InSync")
        .replicator(1, 3, 0, "CatchingUp")
        .committed(1, 1)
        .appended(1, 2, 2, 2, 1)
        .node(1, Event.newBuilder().setRpcHeld(append(2).toBuilder().setKind("Replicate")));
  }

  @Test
  void aPrimaryWaitsForAllThatAreInSync() {
    List<Event> events = eventsOf(WhyTest::aPrimaryWaits);
    GoldenFile.verify(
        "why/a-primary-waits-for-all-that-are-in-sync",
        text(ask(new CommitQuestion(), "committed 2", events)));
    holdsOnlyFor(new CommitQuestion(), "committed 2", events);
  }

  /** A backup applies what it has forced, and reports it; its primary does not know yet. */
  @Test
  void whatABackupHasAppliedMayNotBeAcknowledged() {
    List<Event> events =
        eventsOf(trace -> {
          aPrimaryWaits(trace);
          trace.appended(2, 2, 2, 2, 1).committed(2, 2);
        });
    assertThat(ask(new CommitQuestion(), "committed 2", events).says())
        .isEqualTo(
            "node1, node2 have entry 2, and no other node is in sync; node1 does not know that yet");
    holdsOnlyFor(new CommitQuestion(), "committed 2", events);
  }

  private static void aPrimaryIsKilled(Trace trace) {
    trace
        .up("replicated", 3)
        .primary(1, 1, "every in-sync node is running, and its log is longest")
        .exited(1)
        .primary(2, 2, "it is in sync, and node1, which led, does not answer");
  }

  @Test
  void aPrimaryIsNotElected() {
    List<Event> events = eventsOf(WhyTest::aPrimaryIsKilled);
    GoldenFile.verify("why/a-primary-is-not-elected", text(ask(new LeaderQuestion(), "", events)));
    assertThat(ask(new LeaderQuestion(), "node1", events).says())
        .isEqualTo(
            "node1 led in term 1, without an election: every in-sync node is running, and its log is"
                + " longest; it has exited since, and node2 took over in term 2");
    assertThat(ask(new LeaderQuestion(), "node3", events).says())
        .isEqualTo("the lab did not see node3 become primary; node2 leads in term 2");
    holdsOnlyFor(new LeaderQuestion(), "node2", events);
    holdsOnlyFor(new LeaderQuestion(), "node1", events);
    holdsOnlyFor(new LeaderQuestion(), "node3", events);
  }

  @Test
  void whoIsAloneLeads() {
    List<Event> events = eventsOf(trace -> trace.up("basic", 1).role(1, Role.SINGLE, 1));
    assertThat(ask(new LeaderQuestion(), "", events).says())
        .isEqualTo("node1 leads because it is the only node");
    holdsOnlyFor(new LeaderQuestion(), "", events);
  }

  private static ChunkId chunk(int index) {
    return ChunkId.newBuilder().setUpload(UPLOAD).setIndex(index).build();
  }

  private static void copies(Trace trace) {
    trace.up("raft", 3).wins(1, 1, 2, 3);
    for (int node = 1; node <= 3; node++) {
      trace.node(node, Event.newBuilder().setChunkStored(ChunkStored.newBuilder().setId(chunk(1))));
    }
    trace
        .node(
            1,
            Event.newBuilder()
                .setFileCommitted(
                    FileCommitted.newBuilder()
                        .setIndex(5)
                        .setPath("/big")
                        .setChunks(2)
                        .setLength(9)
                        .addUploads(UPLOAD)))
        .node(
            2,
            Event.newBuilder()
                .setReplicaCorrupt(
                    ReplicaCorrupt.newBuilder().setId(chunk(1)).setReason("checksum")))
        .exited(3);
  }

  @Test
  void whatBecameOfEachCopy() {
    List<Event> events = eventsOf(WhyTest::copies);
    String says =
        "chunk 1 of /big is on node1; node2's copy is damaged: checksum; node3, which has it, has"
            + " ended";
    assertThat(ask(new ChunkQuestion(), "c1 missing", events).says()).isEqualTo(says);
    assertThat(ask(new ChunkQuestion(), "/big 1 missing", events).says()).isEqualTo(says);
    assertThat(ask(new ChunkQuestion(), "/big 0", events).says())
        .isEqualTo("chunk 0 of /big: the lab did not see where it was stored");
    holdsOnlyFor(new ChunkQuestion(), "c1 missing", events);
  }

  @Test
  void whatMakesNoSenseIsRefused() {
    List<Event> events = eventsOf(WhyTest::copies);
    Set<String> refused =
        Set.of(
            "leader node1 node2",
            "leader node9",
            "not committed x",
            "chunk ",
            "chunk c7 missing",
            "chunk /none 0 missing",
            "chunk cx missing");
    for (String words : refused) {
      String rest = words.substring(words.indexOf(' ') + 1);
      Question question =
          words.startsWith("leader")
              ? new LeaderQuestion()
              : words.startsWith("not") ? new CommitQuestion() : new ChunkQuestion();
      assertThatThrownBy(() -> ask(question, rest, events))
          .as(words)
          .isInstanceOf(UsageException.class);
    }
  }

  @Test
  void theTermNamesTheCandidateThatDeposedTheLeaderAndTheMessenger() {
    List<Event> events =
        eventsOf(trace ->
            trace
                .up("raft", 3)
                .wins(1, 1, 2, 3)
                .campaigns(3, 2)
                .term(2, 2)
                .node(1, Event.newBuilder().setLeaderStepped(LeaderStepped.newBuilder().setTerm(1)))
                .term(1, 2)
                .node(
                    1,
                    Event.newBuilder()
                        .setRuleApplied(
                            RuleApplied.newBuilder().setPeer("node2").setStepsDown(true)))
                .wins(2, 3, 1));
    assertThat(ask(new TermQuestion(), "node2", events).details())
        .containsExactly(
            "node3 deposed node1, the leader of term 1, with its election for term 2; node1 learned that term from node2");
    assertThat(ask(new TermQuestion(), "", eventsOf(WhyTest::aLeaderIsKilled)).details()).isEmpty();
  }
}
