// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.sequence;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.event.ReportedCall;
import sandstore.proto.Event;
import sandstore.proto.ReplicaOutcome;
import sandstore.proto.ReplicaRequest;
import sandstore.shell.view.Moment;
import sandstore.shell.view.Selection;
import sandstore.shell.view.sequence.Causality.Relation;
import sandstore.shell.view.sequence.Hop.Fate;
import sandstore.shell.view.sequence.SequenceRow.Kind;

/** In seeded runs with faults, each arrow is a reported message, and stands below its causes. */
@Tag("slow")
final class ObservedArrowsTest {
  private static final String ELECTED = "wait leader != '' within 60s";

  @TempDir Path folder;

  @Test
  void eachArrowWasObserved() {
    play(1);
  }

  @Tag("prove")
  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5, 6, 7, 8})
  void eachArrowWasObservedInAnotherOrderOfFaults(int seed) {
    play(seed);
  }

  private void play(int seed) {
    Random random = new Random(seed);
    String node = "node" + (1 + random.nextInt(4));
    List<String> steps =
        new ArrayList<>(
            List.of(
                "put data /big; get /big copy --force",
                "put data /coded --code 2+1",
                "kill leader; " + ELECTED + "; put --text a /a; start all",
                "isolate leader; mkdir /cut; heal",
                "slow " + node + " <-> all 30ms +-20ms; put --text b /b; cat /b; heal",
                "lose " + node + " <-> all 20%; put --text c /c; heal",
                "duplicate leader -> all 100%; mkdir /twice; heal",
                "hold WriteChunk; put --text d /d &; wait held.size() > 0; drop WriteChunk; heal"));
    Collections.shuffle(steps, random);
    try (Lab lab = new LocalLab(TestNodes.settings(folder))) {
      lab.runOrThrow("up raft --nodes 4; sample 600KiB data");
      for (String step : steps) {
        lab.runOrThrow(ELECTED);
        // Under a fault, an operation may fail. Its messages are drawn all the same.
        Splitter.on("; ").split(step).forEach(line -> lab.run(line, reply -> {}));
        check(Moment.live(lab));
      }
      assertThat(Sequence.at(Moment.live(lab), false).past())
          .extracting(row -> row.kind() + " " + row.first().fate())
          .contains("REQUEST ARRIVED", "REQUEST LOST", "REPLY ARRIVED", "NOTE ARRIVED");
    }
  }

  private static void check(Moment moment) {
    EventTimeline timeline = moment.timeline();
    List<LabEvent> events =
        timeline.available().filter(at -> at.order() <= moment.order()).toList();
    List<SequenceRow> rows = Sequence.at(moment, false).past();
    for (int i = 0; i < rows.size(); i++) {
      SequenceRow row = rows.get(i);
      for (Hop hop : row.isArrow() ? row.hops() : List.<Hop>of()) {
        Event event =
            timeline.event(((Selection.OfMessage) hop.id()).order()).orElseThrow().event();
        assertThat(links(event, row.kind()))
            .as("%s by %s", row, event)
            .contains(hop.from() + ">" + hop.to());
        if (hop.left() != Hop.UNKNOWN && hop.came() != Hop.UNKNOWN) {
          assertThat(hop.came()).as("%s", row).isGreaterThan(hop.left());
        }
        if (row.kind() == Kind.REQUEST && !event.hasChunkRead() && !event.hasChunkStored()) {
          checkFate(hop, event, events);
        }
      }
      // The hops of one row may have different causes, so each is taken alone.
      for (Hop hop : row.hops()) {
        Causality links = new Causality(rows, row.with(List.of(hop)));
        assertThat(rows.subList(i + 1, rows.size()))
            .as("causes below %s", row)
            .noneMatch(
                later -> later.hops().stream().anyMatch(one -> links.of(one) == Relation.CAUSE));
      }
    }
  }

  /** The links on which an event reports a message, as {@code sender>receiver}. */
  private static List<String> links(Event event, Kind kind) {
    String self = event.getNode();
    boolean back = kind == Kind.REPLY;
    return switch (event.getKindCase()) {
      case CHUNK_STORED -> List.of(event.getChunkStored().getFrom() + ">" + self);
      case CHUNK_WRITTEN ->
          event.getChunkWritten().getReplicasList().stream()
              .map(ReplicaOutcome::getNode)
              .map(node -> node + ">" + self)
              .toList();
      case CHUNK_READ ->
          event.getChunkRead().getRequestsList().stream()
              .map(ReplicaRequest::getNode)
              .map(node -> back ? node + ">" + self : self + ">" + node)
              .toList();
      case REPAIR_DONE ->
          Splitter.on(',')
              .trimResults()
              .splitToStream(event.getRepairDone().getFrom())
              .map(node -> node + ">" + event.getRepairDone().getTo())
              .toList();
      default ->
          ReportedCall.of(event).stream()
              .map(call -> back ? call.to() + ">" + call.from() : call.from() + ">" + call.to())
              .toList();
    };
  }

  /** An arrow reaches its receiver only if an event shows that, and is lost only if one says so. */
  private static void checkFate(Hop hop, Event first, List<LabEvent> events) {
    Optional<ReportedCall> call = ReportedCall.of(first);
    Set<Event.KindCase> seen = new HashSet<>();
    events.stream()
        .filter(at -> ReportedCall.of(at.event()).equals(call))
        .forEach(at -> seen.add(at.event().getKindCase()));
    if (hop.fate() != Fate.OPEN) {
      assertThat(seen)
          .as("%s", hop)
          .containsAnyElementsOf(
              hop.fate() == Fate.ARRIVED
                  ? List.of(
                      Event.KindCase.RPC_RECEIVED,
                      Event.KindCase.RPC_ANSWERED,
                      Event.KindCase.RPC_FAILED)
                  : List.of(
                      Event.KindCase.RPC_DROPPED,
                      Event.KindCase.RPC_FAILED,
                      Event.KindCase.RPC_RELEASED));
    }
  }
}
