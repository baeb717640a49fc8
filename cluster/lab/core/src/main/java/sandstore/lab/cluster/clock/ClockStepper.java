// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.clock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import sandstore.lab.cluster.faults.HeldMessages;
import sandstore.lab.event.EventFeed;
import sandstore.lab.event.LabEvent;
import sandstore.lab.step.Bookkeeping;
import sandstore.lab.step.NextSteps;
import sandstore.lab.step.StepEffects;
import sandstore.lab.step.StepSummary;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.lab.view.NodeView;
import sandstore.proto.ClockStepped;
import sandstore.proto.Event;
import sandstore.proto.RpcHeld;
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

  /** Bookkeeping that causes more bookkeeping must not make a step endless. */
  private static final int MAX_SKIPPED = 60;

  /** The kinds of the log entries come from so many of the latest events. */
  private static final int REACH = 20_000;

  /** Cluster time that has passed, and the timers that became due in it. */
  private record Wait(long nanos, List<NextSteps.Timer> fired) {}

  private final ClusterClock clock;
  private final ClockControl control;
  private final EventFeed feed;
  private final HeldMessages messages;
  private final Runnable catchUp;
  private final Bookkeeping bookkeeping = new Bookkeeping();
  private final Set<RpcHeld> skipped = new HashSet<>();

  /** The events since the step began. */
  private final List<Event> events = new ArrayList<>();

  /** The first of them that the present delivery or wait has caused. */
  private int firstEvent;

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
   * @param brief whether the step passes over {@link Bookkeeping}
   * @throws DefiniteFailure if the process that holds the message does not answer
   */
  public Outcome step(Optional<Held> picked, boolean brief) throws InterruptedException {
    control.stepPermit().acquire();
    try {
      readOrder = feed.view().order();
      control.stop();
      catchUp.run();
      if (next().messages().isEmpty()) {
        settle(effects -> true); // the stop, or the user's last command, may still cause a message
      }
      Outcome outcome =
          brief && !feed.view().clock().showsBookkeeping() ? briefStep(picked) : fullStep(picked);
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

  private Outcome fullStep(Optional<Held> picked) throws InterruptedException {
    Optional<Held> message = picked.or(() -> next().messages().stream().findFirst());
    return message.isPresent()
        ? deliver(message.get(), picked.isPresent(), false)
        : outcome(passTime(), effects());
  }

  /** Delivers the bookkeeping before and after the step, so the learner sees none of it waiting. */
  private Outcome briefStep(Optional<Held> picked) throws InterruptedException {
    feed.log()
        .after(Math.max(0, readOrder - REACH), (int) Math.min(readOrder, REACH))
        .forEach(bookkeeping::add);
    if (picked.isEmpty()) {
      skipBookkeeping();
    }
    Optional<Held> message =
        picked.or(() -> bookkeeping.inOrder(next(), feed.view()).messages().stream().findFirst());
    if (message.isPresent()) {
      return deliver(message.get(), picked.isPresent(), true);
    }
    long nanos = 0;
    while (true) {
      Wait wait = passTime();
      nanos += wait.nanos();
      boolean changed = effects().hasChange();
      skipBookkeeping();
      if (!changed
          || shownEffects().hasChange()
          || nanos >= LONGEST_STEP.toNanos()
          || skipped.size() >= MAX_SKIPPED
          || !clock.state().messagesWait()) {
        return outcome(new Wait(nanos, wait.fired()), shownEffects());
      }
      firstEvent = events.size();
    }
  }

  private void skipBookkeeping() throws InterruptedException {
    for (Optional<Held> next = nextBookkeeping(); next.isPresent(); next = nextBookkeeping()) {
      skipped.add(next.get().message());
      var unused = deliverAndSettle(next.get());
    }
  }

  /** No message overtakes an earlier one on its link. */
  private Optional<Held> nextBookkeeping() {
    Set<List<NodeId>> links = new HashSet<>();
    ClusterView view = effects().view();
    return next().messages().stream()
        .filter(held ->
            links.add(List.of(held.from(), held.to()))
                && bookkeeping.includes(held, view)
                && !skipped.contains(held.message()))
        .findFirst()
        .filter(held -> skipped.size() < MAX_SKIPPED && clock.state().messagesWait());
  }

  private Outcome deliver(Held held, boolean picked, boolean brief) throws InterruptedException {
    var unused = effects();
    events.clear();
    if (!deliverAndSettle(held)) {
      return new Outcome(
          held.id() + " no longer waits, so this step delivered nothing",
          Optional.empty(),
          0,
          false);
    }
    Optional<Held> answer = picked ? Optional.empty() : effects().routineAnswer(held);
    boolean roundTrip = answer.isPresent() && deliverAndSettle(answer.get());
    if (brief) {
      skipBookkeeping();
    }
    firstEvent = 0;
    StepEffects shown = brief ? shownEffects() : effects();
    String sentence =
        roundTrip
            ? StepSummary.ofRoundTrip(held, shown)
            : brief
                ? StepSummary.briefly(held, shown, effects())
                : StepSummary.ofDelivery(held, shown);
    return new Outcome(sentence, Optional.of(held), 0, false);
  }

  /** Returns false if the message no longer waits. */
  private boolean deliverAndSettle(Held held) throws InterruptedException {
    firstEvent = events.size();
    if (messages.deliver(List.of(held)).isEmpty()) {
      return false;
    }
    settle(effects -> effects.completes(held));
    return true;
  }

  private Wait passTime() throws InterruptedException {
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

    return new Wait(clock.nanos() - start, fired);
  }

  private Outcome outcome(Wait wait, StepEffects effects) {
    long passed = wait.nanos();
    if (effects.hasChange()) {
      return new Outcome(
          StepSummary.ofTime(passed, wait.fired(), effects), Optional.empty(), passed, false);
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

  /**
   * Reads the new events of the nodes and the clients. Returns those of the present delivery or
   * wait.
   */
  private StepEffects effects() {
    ClusterView view = feed.view();
    for (LabEvent at : feed.log().after(readOrder, (int) (view.order() - readOrder))) {
      bookkeeping.add(at);
      if (!at.event().getNode().equals(NodeId.LAB.name())) {
        events.add(at.event());
      }
    }
    readOrder = view.order();
    return new StepEffects(List.copyOf(events.subList(firstEvent, events.size())), view);
  }

  /** All events of the step, without its bookkeeping. */
  private StepEffects shownEffects() {
    ClusterView view = effects().view();
    return new StepEffects(
        events.stream()
            .filter(event -> !bookkeeping.includes(event) && !skipped.contains(event.getRpcHeld()))
            .toList(),
        view);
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
