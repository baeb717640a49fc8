// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.network;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import sandstore.lab.CommandContext;
import sandstore.lab.LabServer;
import sandstore.lab.cluster.clock.ClockStepper;
import sandstore.lab.eventtext.ClockSentences;
import sandstore.lab.reply.Style;
import sandstore.lab.step.NextSteps;
import sandstore.lab.view.ClockView;
import sandstore.lab.view.ClusterView;

/** The reply of {@code clock}: the state of the clock, and what can happen next. */
final class ClockReply {
  private static final int MAX_MESSAGES = 12;
  private static final int MAX_TIMERS = 6;

  private final CommandContext context;
  private final ClockView before;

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
      text.add(Style.DIM.of("\"clock next\" takes one step, and \"clock run\" continues"));
    }
    send(clock, next, Map.of(), text);
  }

  void step(ClockStepper.Outcome step) {
    ClusterView view = context.view();
    Map<String, Object> fields =
        Map.of(
            "sentence", step.sentence(),
            "delivered", step.delivered().stream().map(HeldMessageNames::fields).toList(),
            "passedMillis", TimeUnit.NANOSECONDS.toMillis(step.nanos()),
            "idle", step.idle());
    send(view.clock(), NextSteps.of(view, System.nanoTime()), fields, List.of(step.sentence()));
  }

  private static void list(List<String> text, List<String> lines, int limit) {
    lines.stream().limit(limit).forEach(line -> text.add("  " + line));
    if (lines.size() > limit) {
      text.add(Style.DIM.of("  and " + (lines.size() - limit) + " more"));
    }
  }

  private void send(
      ClockView clock, NextSteps next, Map<String, Object> ofStep, List<String> lines) {
    List<String> warnings = warnings(clock);
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("state", clock.state());
    fields.put("rate", clock.rate());
    fields.put("until", clock.until());
    fields.put("sentence", clock.sentence());
    fields.put("messages", next.messages().stream().map(HeldMessageNames::fields).toList());
    fields.put("timers", next.timers().stream().map(ClockReply::fields).toList());
    fields.put("warnings", warnings);
    fields.putAll(ofStep);
    List<String> text = new ArrayList<>(lines);
    warnings.forEach(warning -> text.add(Style.WARN.of("warning: " + warning)));
    context.result("clock", fields, text);
  }

  private List<String> warnings(ClockView clock) {
    LabServer server = context.lab().server().get();
    boolean delays = !clock.isNormal() || !clock.until().isEmpty();
    boolean changed = before.rate() != clock.rate() || !before.until().equals(clock.until());
    return delays && changed && server != null && server.addresses().containsKey("s3")
        ? List.of("programs that use the S3 server keep real time, so their requests may time out")
        : List.of();
  }

  private static Map<String, Object> fields(NextSteps.Timer timer) {
    return Map.of(
        "node",
        timer.node().name(),
        "kind",
        timer.kind(),
        "text",
        timer.text(),
        "remainingMillis",
        TimeUnit.NANOSECONDS.toMillis(timer.remainingNanos()),
        "routine",
        timer.routine());
  }
}
