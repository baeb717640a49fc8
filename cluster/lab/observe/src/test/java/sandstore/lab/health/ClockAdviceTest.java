// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import sandstore.lab.event.EventLog;
import sandstore.lab.event.LabEvent;
import sandstore.lab.explain.Explanation;
import sandstore.lab.explain.Questions;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.Trace;
import sandstore.proto.ClockChanged;
import sandstore.proto.Event;
import sandstore.proto.RpcHeld;

/** Health and why name a stopped clock, but never count it as a fault. */
final class ClockAdviceTest {
  private static final long SECOND = 1_000_000_000;

  private static Trace stopped(Trace trace) {
    return trace
        .up("raft", 3)
        .wins(1, 1, 2, 3)
        .lab(
            Event.newBuilder()
                .setClockChanged(ClockChanged.newBuilder().setRate(0).setClusterNanos(7 * SECOND)));
  }

  private static Explanation why(Consumer<Trace> story, String... words) {
    EventLog log = new EventLog(1000, ClusterView.EMPTY);
    Trace.each(
        new Trace(),
        story,
        (event, after) -> log.add(new LabEvent(log.last() + 1, 0, event), after));
    return Questions.ask(List.of(words), log);
  }

  @Test
  void aWaitingMessageIsAProblemOnlyIfARuleHoldsIt() {
    var message =
        RpcHeld.newBuilder()
            .setHeld(1)
            .setFrom("node1")
            .setTo("node2")
            .setKind("AppendEntries")
            .setForClock(true);
    Trace trace = stopped(new Trace()).node(1, Event.newBuilder().setRpcHeld(message));
    assertThat(Problems.of(trace.view())).isEmpty();

    Event.Builder rule = Event.newBuilder();
    rule.getFaultSetBuilder().getHoldRuleBuilder().setKind("AppendEntries");
    assertThat(Problems.of(trace.lab(rule).view()))
        .extracting(Problem::headline)
        .containsExactly("the lab holds 1 message");
  }

  @Test
  void anElectionNeedsTheClockAndADeadNodeNeedsAStart() {
    assertThat(why(trace -> stopped(trace).exited(1), "no", "leader").says())
        .endsWith("the clock is stopped");
    assertThat(String.join("\n", why(trace -> stopped(trace).exited(1)).details()))
        .containsOnlyOnce("clock run")
        .contains("start node1")
        .doesNotContain("a few seconds");
  }

  @Test
  void aHealthyClusterStillNamesTheClock() {
    assertThat(why(ClockAdviceTest::stopped).details())
        .singleElement()
        .asString()
        .startsWith("the clock is stopped");
  }

  @Test
  void theGracePeriodOfRepairIsClusterTime() {
    Event.Builder awaits = Event.newBuilder();
    awaits.getRepairAwaitsBuilder().addNodes("node3").setChunks(1).setMillis(10_000);
    ClusterView view = stopped(new Trace()).exited(3).node(1, awaits).view();
    assertThat(view.repairState().awaited().orElseThrow().secondsLeft(7 * SECOND)).isEqualTo(10);
  }
}
