// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import sandstore.lab.chaos.invariant.InvariantMonitor.State;
import sandstore.lab.event.EventLog;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.EventFold;
import sandstore.proto.CommitAdvanced;
import sandstore.proto.EntriesAppended;
import sandstore.proto.Event;
import sandstore.proto.EventsLost;
import sandstore.proto.NodeState;
import sandstore.proto.RecoveryForced;
import sandstore.proto.TermAdvanced;
import sandstore.proto.TermRun;
import sandstore.wire.clock.ClusterClock;

/** The invariants of Raft's log, and what happens when events are missing or a check fails. */
final class EventChecksTest {
  private final EventLog log = new EventLog(16, ClusterView.EMPTY);
  private final InvariantTracker matching = tracker(new LogMatching());
  private final InvariantTracker complete = tracker(new LeaderCompleteness());
  private final EventChecks checks =
      new EventChecks(List.of(matching, complete), log, ClusterView.EMPTY, ClusterClock.REAL);
  private final Map<String, Long> sequences = new HashMap<>();
  private ClusterView view = ClusterView.EMPTY;
  private boolean listening = true;

  private InvariantTracker tracker(Invariant invariant) {
    var tracker = new InvariantTracker(invariant, verdict -> {});
    tracker.record(InvariantTracker.Check.EVENTS, List.of());
    return tracker;
  }

  private void report(String node, Event.Builder builder) {
    long sequence = sequences.merge(node, 1L, Long::sum);
    Event event =
        builder
            .setNode(node)
            .setIncarnation(Math.max(1, builder.getIncarnation()))
            .setSequence(sequence)
            .build();
    view = EventFold.fold(view, event);
    var numbered = new LabEvent(view.order(), 0, event);
    log.add(numbered, view);
    if (listening) {
      checks.onEvent(numbered, view);
    }
  }

  /** The numbers are pairs: the first index of a run, and its term. */
  private static List<TermRun> runs(long... pairs) {
    List<TermRun> runs = new ArrayList<>();
    for (int i = 0; i < pairs.length; i += 2) {
      runs.add(TermRun.newBuilder().setFirst(pairs[i]).setTerm(pairs[i + 1]).build());
    }
    return runs;
  }

  private void state(String node, long term, long last, long... pairs) {
    var state =
        NodeState.newBuilder()
            .setTerm(term)
            .setFirstIndex(pairs[0])
            .setLastIndex(last)
            .addAllTerms(runs(pairs));
    report(
        node,
        Event.newBuilder().setNodeState(state.setUptoSequence(sequences.getOrDefault(node, 0L))));
  }

  private static Event.Builder entry(long index, long term, String operation) {
    return Event.newBuilder()
        .setEntriesAppended(
            EntriesAppended.newBuilder()
                .setFirst(index)
                .setLast(index)
                .addAllTerms(runs(index, term))
                .addOperations(operation));
  }

  private void commit(String node, long index) {
    report(node, Event.newBuilder().setCommitAdvanced(CommitAdvanced.newBuilder().setTo(index)));
  }

  private void assertBoth(State state) {
    assertThat(List.of(matching.report().state(), complete.report().state())).containsOnly(state);
  }

  @Test
  void aNewLeaderMayReplaceEntriesThatWereNotCommitted() {
    state("node1", 1, 7, 1, 1);
    commit("node1", 5);
    state("node2", 2, 5, 1, 1);
    report("node2", entry(6, 2, "a"));
    commit("node2", 6);
    report("node1", Event.newBuilder().setTermAdvanced(TermAdvanced.newBuilder().setTerm(2)));
    commit("node1", 6); // its disk still has entry 6 of term 1
    report("node1", entry(6, 2, "a"));
    assertBoth(State.HOLDS);
  }

  @Test
  void aLeaderWithoutACommittedEntryIsFoundEvenIfTheCommitArrivesLater() {
    state("node1", 1, 7, 1, 1);
    state("node2", 2, 5, 1, 1);
    report("node2", entry(6, 2, "a"));
    commit("node1", 6);
    assertThat(complete.report().sentences())
        .containsExactly(
            "the leader of term 2 lacks entry 6, which was committed in term 1; node2 has its log");
  }

  @Test
  void logsWithACommonEntryMustAgreeBeforeIt() {
    state("node1", 3, 9, 1, 1, 6, 3);
    state("node2", 3, 5, 1, 1, 4, 2);
    report("node2", entry(6, 3, "a"));
    assertThat(matching.report().sentences())
        .containsExactly(
            "term 3 begins on node1 at entry 6 after term 1, but on node2 at entry 6 after term 2");
  }

  @Test
  void oneIndexAndTermNameOneOperation() {
    report("node1", entry(6, 3, "a"));
    report("node2", entry(6, 3, "b"));
    assertThat(matching.report().sentences())
        .containsExactly("entry 6 of term 3 is a on node1, but b on node2");
  }

  @Test
  void checksumsDecideWhetherOperationsDiffer() {
    report("node1", withChecksum(entry(6, 3, "a"), 1));
    report("node2", withChecksum(entry(6, 3, "reworded"), 1));
    report("node3", entry(6, 3, "of an older node"));
    report("node4", withChecksum(entry(6, 3, "a"), 2));
    assertThat(matching.report().sentences())
        .containsExactly("entry 6 of term 3 is a on node1, but another a on node4");
  }

  private static Event.Builder withChecksum(Event.Builder entry, int checksum) {
    entry.getEntriesAppendedBuilder().addChecksums(checksum);
    return entry;
  }

  @Test
  void snapshotsWipesAndReplayedEventsAreNoViolations() {
    state("node1", 1, 5, 1, 1);
    commit("node1", 5);
    state("node2", 3, 9, 1, 1, 6, 3);
    state("node3", 3, 9, 8, 3);
    report("node1", entry(9, 3, "a").setIncarnation(2));
    report("node2", entry(8, 2, "b").setRetold(true));
    assertBoth(State.HOLDS);
  }

  @Test
  void aForcedRecoveryGivesUpCommittedEntries() {
    state("node1", 2, 9, 1, 1, 8, 2);
    commit("node1", 9);
    report("lab", Event.newBuilder().setRecoveryForced(RecoveryForced.getDefaultInstance()));
    state("node2", 3, 9, 1, 1, 4, 2, 6, 3);
    assertBoth(State.HOLDS);
  }

  @Test
  void eventsThatTheListenerMissedComeFromTheLog() {
    state("node1", 1, 7, 1, 1);
    listening = false;
    commit("node1", 7);
    state("node2", 2, 6, 1, 1, 6, 2);
    checks.catchUp(view);
    assertThat(complete.report().state()).isEqualTo(State.BROKEN);
    assertThat(matching.report().state()).isEqualTo(State.HOLDS);
  }

  @Test
  void aGapThatTheLogCannotFillLeavesNoVerdict() {
    listening = false;
    LongStream.rangeClosed(1, 20).forEach(index -> commit("node1", index));
    listening = true;
    commit("node1", 21);
    assertBoth(State.UNKNOWN);
  }

  @Test
  void eventsThatANodeLostLeaveNoVerdict() {
    report(
        "node1", Event.newBuilder().setEventsLost(EventsLost.newBuilder().setFirst(1).setLast(9)));
    assertBoth(State.UNKNOWN);
  }
}
