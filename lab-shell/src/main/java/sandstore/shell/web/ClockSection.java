// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.ClockSentences;
import sandstore.lab.step.Bookkeeping;
import sandstore.lab.step.NextSteps;
import sandstore.lab.view.ClockView;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.HeldMessagesView;
import sandstore.proto.ClockChanged;
import sandstore.shell.view.ClockLabel;
import sandstore.shell.view.PageSection;
import sandstore.shell.view.PageState;
import sandstore.wire.NodeId;

/**
 * The cluster's clock, and what can happen next. Times are fixed points in milliseconds, so the
 * page can count down without new frames.
 *
 * <ul>
 *   <li>{@code clock}: its {@code state}, its speed and breakpoint as a short {@code label} and in
 *       {@code words}, and the {@code sentence} of the last step, or of the breakpoint that it has
 *       {@code reached}. {@code since} is its last change: at the page's time {@code t} it showed
 *       {@code cluster}, and it runs at {@code rate} up to {@code limit}.
 *   <li>{@code next}: the ids of the first {@code messages}, how many {@code more} wait, and the
 *       {@code timers}
 *   <li>{@code electionsDue}: the cluster time at which each node's election timer fires
 * </ul>
 */
final class ClockSection implements PageSection {
  private static final int MAX_TIMERS = 20;

  private final Bookkeeping bookkeeping = new Bookkeeping();

  @Override
  public void add(PageState state, LabEvent event, boolean listed) {
    bookkeeping.add(event);
  }

  @Override
  public void update(PageState state, ClusterView view, long nanos) {
    ClockView clock = view.clock();
    state.set("clock", "state", clock.state());
    state.set(
        "clock", "label", ClockLabel.of(clock).replaceFirst("^\\W+", "")); // the page has icons
    state.set("clock", "words", ClockSentences.state(clock));
    state.set("clock", "bookkeeping", clock.showsBookkeeping());
    state.set("clock", "sentence", clock.sentence());
    ClockChanged last =
        clock.changes().isEmpty()
            ? ClockChanged.getDefaultInstance()
            : clock.changes().get(clock.changes().size() - 1);
    state.set(
        "clock", "reached", !last.getCause().isEmpty() && last.getCause().equals(clock.sentence()));
    state.set("clock", "since", clock.changes().isEmpty() ? null : since(state, last));

    Map<String, Double> elections = new TreeMap<>();
    for (NodeId node : view.nodes().keySet()) {
      clock
          .electionDueNanos(node)
          .ifPresent(due -> elections.put(node.name(), state.exactMillis(due)));
    }
    state.replace("electionsDue", elections);

    boolean waits = !clock.isNormal() || !view.heldMessages().held().isEmpty();
    state.replace(
        "next",
        waits ? next(state, bookkeeping.inOrder(NextSteps.of(view, nanos), view)) : Map.of());
  }

  private static Map<String, Double> since(PageState state, ClockChanged change) {
    Map<String, Double> fields = new TreeMap<>();
    fields.put("t", state.exactMillis(change.getNanos()));
    fields.put("cluster", state.exactMillis(change.getClusterNanos()));
    fields.put("rate", change.getRate());
    if (change.hasLimitNanos()) {
      fields.put("limit", state.exactMillis(change.getLimitNanos()));
    }
    return fields;
  }

  private static Map<String, Object> next(PageState state, NextSteps next) {
    List<String> listed =
        next.messages().stream()
            .map(HeldMessagesView.Held::id)
            .filter(state.whole().getOrDefault("waiting", Map.of())::containsKey)
            .toList();
    var timers =
        next.timers().stream()
            .limit(MAX_TIMERS)
            .map(timer ->
                Map.of(
                    "text",
                    timer.text(),
                    "due",
                    state.exactMillis(timer.dueNanos()),
                    "routine",
                    timer.routine()));
    return Map.of(
        "messages",
        listed,
        "more",
        next.messages().size() - listed.size(),
        "timers",
        timers.toList(),
        "idle",
        next.isIdle());
  }
}
