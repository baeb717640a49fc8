// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import sandstore.lab.event.LabEvent;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.EventFold;
import sandstore.proto.Event;
import sandstore.shell.view.action.FreePaths;
import sandstore.shell.view.action.LabAction;
import sandstore.shell.view.action.LabActions;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What the page gets of the clock, the actions and the jobs, without a browser. */
final class ClockFramesTest {
  private static final String NODE = "node: 'lab' node_spawned { node: 'node1' }";
  private static final String STOP =
      "node: 'lab' clock_changed { nanos: 5000000 cluster_nanos: 5000000 }";
  private static final String MESSAGE =
      "{ held: 1 id: 7 from: 'client' to: 'node1' kind: 'Propose' for_clock: true sent_nanos: 5000000 due_nanos: 20500000 }";

  private final FrameWriter writer =
      new FrameWriter(0, new FrameHistory(1 << 20), frame -> {})
          .with(new ActionSection(new FreePaths()));

  /** The state after these events, which all arrive at second 9. */
  private JsonNode after(String... events) throws IOException {
    for (String event : events) {
      writer.add(
          new LabEvent(writer.order() + 1, 9_000_000_000L, TextFormat.parse(event, Event.class)));
    }
    writer.flush();
    return new ObjectMapper().readTree(PageJson.line(writer.state.whole()));
  }

  @Test
  void aTimeoutBarBeginsAtTheTimeOfTheCluster() throws IOException {
    JsonNode state =
        after(NODE, STOP, "node: 'node1' election_timer_reset { timeout_millis: 1200 }");
    assertThat(state.at("/clock/label").asString()).isEqualTo("clock stopped");
    assertThat(state.at("/heard/node1").asLong()).isEqualTo(5);
  }

  @Test
  void aMessageWaitsAndIsLostOnItsLink() throws IOException {
    JsonNode state = after(NODE, STOP, "node: 'client' rpc_held " + MESSAGE);
    assertThat(state.at("/next/messages/0").asString()).isEqualTo("client.1");
    assertThat(state.at("/waiting/client.1/due").asDouble()).isEqualTo(20.5);

    state = after("node: 'client' rpc_released { fate: DELIVERED message " + MESSAGE + " }");
    assertThat(state.has("waiting")).isFalse();
    assertThat(state.findValuesAsString("lost")).containsExactly("false");
    state =
        after("node: 'client' rpc_dropped { id: 7 from: 'client' to: 'node1' kind: 'Propose' }");
    assertThat(state.findValuesAsString("lost")).containsExactly("true");
  }

  @Test
  void aDropEndsTheSentenceOfTheStepBefore() throws IOException {
    String step = "node: 'lab' clock_stepped { sentence: 'node1 gets a vote' }";
    JsonNode state = after(NODE, STOP, "node: 'client' rpc_held " + MESSAGE, step);
    assertThat(state.at("/clock/sentence").asString()).isEqualTo("node1 gets a vote");
    state = after("node: 'client' rpc_released { fate: DROPPED message " + MESSAGE + " }");
    assertThat(state.at("/clock/sentence").asString()).isEmpty();
  }

  @Test
  void repeatedPreVotesLeaveTheCutInTheEvents() throws IOException {
    var unused =
        after(NODE, "node: 'lab' fault_set { rule { from: 'node1' to: 'node2' cut: true } }");
    JsonNode state =
        after(
            Collections.nCopies(60, "node: 'node1' pre_vote_started { term: 2 }")
                .toArray(String[]::new));
    assertThat(state.get("events"))
        .hasSize(3)
        .anyMatch(event -> event.toString().contains("was cut"));
  }

  @Test
  void anObjectThatDoesNotExistHasNoActions() throws IOException {
    ClusterView view = EventFold.fold(ClusterView.EMPTY, TextFormat.parse(NODE, Event.class));
    var actions = new PageActions(new LabActions(view, new FreePaths()), List::of);
    assertThat(actions.on(Map.of("node", "node1")))
        .extracting(LabAction::line)
        .contains("kill node1");
    for (String kind : List.of("node", "link", "held", "copy", "side")) {
      assertThat(actions.on(Map.of(kind, "node2,node1; down"))).isEmpty();
    }
  }

  @Test
  void aReplayWithoutContentsKeepsStepsButNoQuotedCondition() throws IOException {
    var redactor =
        new EventRedactor(new PathRedactor(List.of(), List.of()), List.of("alice"), false);
    Event step =
        TextFormat.parse(
            "clock_stepped { sentence: \"node1's log has put /alice/a\" }", Event.class);
    assertThat(redactor.redact(new LabEvent(1, 0, step)).event().getClockStepped().getSentence())
        .isEqualTo("node1's log has put /(removed 1)/a");
    Event until =
        TextFormat.parse("clock_changed { until: \"event.shown == 'secret'\" }", Event.class);
    assertThat(redactor.redact(new LabEvent(2, 0, until)).event().getClockChanged().getUntil())
        .isEqualTo("(removed)");
  }

  @Test
  void onlyTheLastRepliesOfJobsAreKept() {
    JobOutput jobs = new JobOutput();
    IntStream.rangeClosed(0, JobOutput.KEPT).forEach(n -> jobs.add("reply " + n));
    assertThat(jobs.between(0, 3)).containsExactly("reply 1", "reply 2");
    assertThat(jobs.between(500, 2)).containsExactly("reply 1");
  }
}
