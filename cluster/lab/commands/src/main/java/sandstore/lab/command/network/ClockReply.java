// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.network;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import sandstore.lab.CommandContext;
import sandstore.lab.LabServer;
import sandstore.lab.cluster.clock.ClockStepper;
import sandstore.lab.eventtext.ClockSentences;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.step.NextSteps;
import sandstore.lab.view.ClockView;
import sandstore.lab.view.ClusterView;
import sandstore.wire.NodeId;

/** The reply of {@code clock}: the state of the clock, and what can happen next. */
final class ClockReply {
  private static final int MAX_MESSAGES = 12;
  private static final int MAX_TIMERS = 6;

  private final CommandContext context;
  private final ClockView before;

  /**
   * @param state {@code running}, {@code slow} or {@code stopped}
   * @param rate 0 while stopped
   * @param until the breakpoint or condition, or empty
   * @param sentence what the last step did, or what happened at a breakpoint
   * @param messages those that wait, in the order of the steps
   * @param step after a step
   */
  @ResultKind("clock")
  record State(
      String state,
      double rate,
      String until,
      String sentence,
      List<HeldMessageFields> messages,
      List<Timer> timers,
      List<String> warnings,
      @JsonUnwrapped @Nullable Step step) {}

  /**
   * @param passedMillis cluster time
   * @param idle whether nothing is left to happen
   */
  record Step(List<HeldMessageFields> delivered, long passedMillis, boolean idle) {}

  /**
   * @param routine whether it will change nothing
   */
  record Timer(String kind, NodeId node, long remainingMillis, boolean routine, String text) {
    static Timer of(NextSteps.Timer timer) {
      long millis = TimeUnit.NANOSECONDS.toMillis(timer.remainingNanos());
      return new Timer(timer.kind(), timer.node(), millis, timer.routine(), timer.text());
    }
  }

  /** Create it before the clock changes. */
  ClockReply(CommandContext context) {
    this.context = context;
    before = context.view().clock();
  }

  void state() {
    context.cluster().settle();
    context.cluster().clockControl().refresh();
    ClusterView view = context.view();
    ClockView clock = view.clock();
    NextSteps next = NextSteps.of(view, System.nanoTime());
    List<String> text = new ArrayList<>();
    text.add(
        ClockSentences.state(clock)
            + (clock.cause().isEmpty() || !clock.cause().equals(clock.sentence())
                ? ""
                : ": " + clock.cause()));
    if (clock.showsBookkeeping() != before.showsBookkeeping()) {
      text.add(
          0,
          clock.showsBookkeeping()
              ? "the steps now show the store's own bookkeeping"
              : "the steps now pass over bookkeeping");
    }
    if (!clock.until().matches("[a-z]*")) {
      text.add(
          Style.DIM.of("the lab evaluates the condition on events, so the clock may stop late"));
    }
    if (!clock.isNormal()) {
      list(text, next.messages().stream().map(HeldMessageNames::line).toList(), MAX_MESSAGES);
      list(
          text,
          next.timers().stream()
              .map(timer -> timer.routine() ? Style.DIM.of(timer.line()) : timer.line())
              .toList(),
          MAX_TIMERS);
    }
    if (clock.isStopped()) {
      text.add(Style.DIM.of("\"clock step\" takes one step, and \"clock run\" continues"));
    }
    send(clock, next, null, text);
  }

  void step(ClockStepper.Outcome step) {
    ClusterView view = context.view();
    send(view.clock(), NextSteps.of(view, System.nanoTime()), step, List.of(step.sentence()));
  }

  private static void list(List<String> text, List<String> lines, int limit) {
    lines.stream().limit(limit).forEach(line -> text.add("  " + line));
    if (lines.size() > limit) {
      text.add(Style.DIM.of("  and " + (lines.size() - limit) + " more"));
    }
  }

  private void send(
      ClockView clock, NextSteps next, ClockStepper.@Nullable Outcome step, List<String> lines) {
    List<String> warnings = warnings(clock);
    var state =
        new State(
            clock.state(),
            clock.rate(),
            clock.until(),
            step == null ? clock.sentence() : step.sentence(),
            next.messages().stream().map(HeldMessageFields::of).toList(),
            next.timers().stream().map(Timer::of).toList(),
            warnings,
            step == null
                ? null
                : new Step(
                    step.delivered().stream().map(HeldMessageFields::of).toList(),
                    TimeUnit.NANOSECONDS.toMillis(step.nanos()),
                    step.idle()));
    List<String> text = new ArrayList<>(lines);
    warnings.forEach(warning -> text.add(Style.WARN.of("warning: " + warning)));
    context.result(state, text);
  }

  private List<String> warnings(ClockView clock) {
    LabServer server = context.lab().server().get();
    boolean delays = !clock.isNormal() || !clock.until().isEmpty();
    boolean changed = before.rate() != clock.rate() || !before.until().equals(clock.until());
    return delays && changed && server != null && server.addresses().containsKey("s3")
        ? List.of("programs that use the S3 server keep real time, so their requests may time out")
        : List.of();
  }
}
