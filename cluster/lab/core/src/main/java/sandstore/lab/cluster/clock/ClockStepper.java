// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.clock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import sandstore.lab.cluster.faults.HeldMessages;
import sandstore.lab.event.EventFeed;
import sandstore.lab.event.LabEvent;
import sandstore.lab.step.NextSteps;
import sandstore.lab.step.StepEffects;
import sandstore.lab.step.StepSummary;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.lab.view.NodeView;
import sandstore.proto.ClockStepped;
import sandstore.proto.Event;
import sandstore.wire.NodeId;
import sandstore.wire.clock.ClockState;
import sandstore.wire.clock.ClusterClock;

/**
 * Makes one step with a stopped clock: it delivers a message, or lets time pass until something
 * changes. A step ends when the events show the expected reaction, and no more events follow. Use
 * an instance for one step.
 */
public final class ClockStepper {
  /** The threads of a node pass work to each other within this time. */
  private static final Duration QUIET = Duration.ofMillis(30);

  /** How long a step waits for a reaction that it expects. */
  private static final Duration REACTION_TIMEOUT = Duration.ofSeconds(2);

  private static final Duration POLL = Duration.ofMillis(5);

  /** The clock never runs fast, so a distant timer takes several steps. */
  private static final Duration LONGEST_STEP = Duration.ofSeconds(5);

  /** Periodic work, such as repair, lists no timer. It gets this time to find something to do. */
  private static final Duration BACKGROUND_STEP = Duration.ofSeconds(2);

  private static final Duration IDLE_STEP = Duration.ofMillis(200);

  /**
   * The result of a step.
   *
   * @param delivered empty if time passed instead
   * @param nanos the cluster time that has passed
   * @param idle nothing happened, and nothing is left to happen
   */
  public record Outcome(String sentence, Optional<Held> delivered, long nanos, boolean idle) {}

  private final ClusterClock clock;
  private final ClockControl control;
  private final EventFeed feed;
  private final HeldMessages messages;
  private final Runnable catchUp;
  private final List<Event> events = new ArrayList<>();
  private long readOrder;

  /**
   * Creates it. {@code catchUp} returns when the view has all events that the nodes have reported.
   */
  public ClockStepper(
      ClusterClock clock,
      ClockControl control,
      EventFeed feed,
      HeldMessages messages,
      Runnable catchUp) {
    this.clock = clock;
    this.control = control;
    this.feed = feed;
    this.messages = messages;
    this.catchUp = catchUp;
  }

  /**
   * Stops the clock if it runs, makes the step, and reports its sentence as an event.
   *
   * @param picked the message to deliver; empty for the first of {@link NextSteps}
   * @throws DefiniteFailure if the process that holds the message does not answer
   */
  public Outcome step(Optional<Held> picked) throws InterruptedException {
    control.stepPermit().acquire();
    try {
      readOrder = feed.view().order();
      control.stop();
      catchUp.run();
      if (next().messages().isEmpty()) {
        settle(effects -> true); // the stop, or the user's last command, may still cause a message
      }
      Optional<Held> message = picked.or(() -> next().messages().stream().findFirst());
      Outcome outcome =
          message.isPresent() ? deliver(message.get(), picked.isPresent()) : passTime();
      control.reportStep(
          ClockStepped.newBuilder()
              .setSentence(outcome.sentence())
              .setMessage(outcome.delivered().map(Held::id).orElse(""))
              .build());
      return outcome;
    } finally {
      control.stepPermit().release();
    }
  }

  private Outcome deliver(Held held, boolean picked) throws InterruptedException {
    events.clear();
    readOrder = feed.view().order();
    if (messages.deliver(List.of(held)).isEmpty()) {
      return new Outcome(
          held.id() + " no longer waits, so this step delivered nothing",
          Optional.empty(),
          0,
          false);
    }
    settle(effects -> effects.completes(held));
    Optional<Held> answer = picked ? Optional.empty() : effects().routineAnswer(held);
    if (answer.isPresent() && !messages.deliver(List.of(answer.get())).isEmpty()) {
      settle(effects -> effects.completes(answer.get()));
      return new Outcome(StepSummary.ofRoundTrip(held, effects()), Optional.of(held), 0, false);
    }
    return new Outcome(StepSummary.ofDelivery(held, effects()), Optional.of(held), 0, false);
  }

  private Outcome passTime() throws InterruptedException {
    long start = clock.nanos();
    List<NextSteps.Timer> fired = new ArrayList<>();
    while (clock.state().messagesWait() && !effects().hasChange()) {
      long now = clock.nanos();
      List<NextSteps.Timer> timers =
          next().timers().stream()
              .filter(timer -> !timer.routine() && timer.dueNanos() > now)
              .toList();
      long end =
          start
              + (!timers.isEmpty()
                      ? LONGEST_STEP
                      : isAtRest(feed.view()) ? IDLE_STEP : BACKGROUND_STEP)
                  .toNanos();
      if (now >= end) {
        break;
      }
      runTo(timers.isEmpty() ? end : Math.min(end, timers.get(0).dueNanos()));
      timers.stream().filter(timer -> timer.dueNanos() <= clock.nanos()).forEach(fired::add);
      settle(effects -> true);
    }

    long passed = clock.nanos() - start;
    StepEffects effects = effects();
    if (effects.hasChange()) {
      return new Outcome(
          StepSummary.ofTime(passed, fired, effects), Optional.empty(), passed, false);
    }
    if (!clock.state().messagesWait()) {
      return new Outcome(
          "the step has ended, because the clock runs again", Optional.empty(), passed, false);
    }
    NextSteps next = next();
    return new Outcome(
        StepSummary.ofSilence(passed, next, effects.view()),
        Optional.empty(),
        passed,
        next.isIdle() && effects.view().operations().open() == 0);
  }

  /** Stops earlier if work without a listed timer changes something. */
  private void runTo(long clusterNanos) throws InterruptedException {
    control.stepTo(clusterNanos);
    try {
      while (clock.state().limitNanos() != ClockState.NO_LIMIT && !effects().hasChange()) {
        var unused = feed.await(view -> view.order() > readOrder, POLL);
      }
    } finally {
      control.endStep();
    }
  }

  private void settle(Predicate<StepEffects> complete) throws InterruptedException {
    long deadline = System.nanoTime() + REACTION_TIMEOUT.toNanos();
    while (clock.state().messagesWait() && System.nanoTime() < deadline) {
      int known = effects().events().size();
      if (!feed.await(view -> effects().events().size() > known, QUIET)) {
        control.refresh();
        catchUp.run();
        StepEffects effects = effects();
        if (effects.events().size() == known && complete.test(effects)) {
          return;
        }
      }
    }
  }

  /** Reads the new events of the nodes and the clients. */
  private StepEffects effects() {
    ClusterView view = feed.view();
    feed.log().after(readOrder, (int) (view.order() - readOrder)).stream()
        .map(LabEvent::event)
        .filter(event -> !event.getNode().equals(NodeId.LAB.name()))
        .forEach(events::add);
    readOrder = view.order();
    return new StepEffects(List.copyOf(events), view);
  }

  private NextSteps next() {
    return NextSteps.of(feed.view(), System.nanoTime());
  }

  private static boolean isAtRest(ClusterView view) {
    long last = view.leader().map(NodeView::lastIndex).orElse(-1L);
    return view.operations().open() == 0
        && view.faults().isEmpty()
        && view.underReplicated().orElse(0) == 0
        && view.repairState().underWay().isEmpty()
        && view.nodes().values().stream()
            .allMatch(
                node -> node.alive() && node.commitIndex() == last && node.corruptChunks() == 0);
  }
}
