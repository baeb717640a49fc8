// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import com.google.common.collect.Sets;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.EventFold;
import sandstore.proto.Event;

/**
 * Takes the duration of some commands from the times of their events, so that it includes neither
 * the parsing of a line nor the way of an event to the lab. All processes of a local cluster share
 * one monotonic clock. Pure.
 *
 * <ul>
 *   <li>It begins with the first action of the first command, such as the signal of {@code kill}.
 *   <li>If the last command is {@code wait}, it ends with the event that made the condition true.
 *   <li>Otherwise it ends with the outcome of the last operation of that command.
 *   <li>Without such an event, the start or the end of the command itself counts.
 * </ul>
 */
record EventTimes(EventTimeline events) {
  private static final Set<Event.KindCase> ACTIONS =
      Sets.immutableEnumSet(
          Event.KindCase.NODE_SPAWNED,
          Event.KindCase.NODE_PAUSED,
          Event.KindCase.NODE_RESUMED,
          Event.KindCase.FAULT_SET,
          Event.KindCase.FAULT_CLEARED,
          Event.KindCase.OPERATION_INVOKED);
  private static final Set<Event.KindCase> OUTCOMES =
      Sets.immutableEnumSet(
          Event.KindCase.OPERATION_OK,
          Event.KindCase.OPERATION_FAILED,
          Event.KindCase.OPERATION_UNKNOWN);

  /**
   * Only so many events before the end of a wait are tested, so that the log still has all of them.
   */
  private static final int MAX_TESTED = 50_000;

  /**
   * While one command ran.
   *
   * @param after the order of the last event before it
   * @param last that of the last event at its end
   * @param repliedNanos when it gave its result; the lab then still collects the events of the
   *     nodes
   */
  record Span(long after, long last, long fromNanos, long repliedNanos) {}

  long begin(Span first) {
    return during(first)
        .mapToLong(EventTimes::actionNanos)
        .filter(nanos -> nanos != 0 && nanos - first.fromNanos() >= 0)
        .min()
        .orElse(first.fromNanos());
  }

  private static long actionNanos(Event event) {
    return ACTIONS.contains(event.getKindCase())
        ? event.getNanos()
        : event.getNodeExited().getSignalNanos();
  }

  long end(Span last) {
    return during(last)
        .filter(event -> OUTCOMES.contains(event.getKindCase()))
        .mapToLong(Event::getNanos)
        .max()
        .orElse(last.repliedNanos());
  }

  /**
   * When the condition that ended a wait became true. That can be before the wait began.
   *
   * @param before the command before the wait, or else the wait
   * @return empty if no event made it true
   */
  OptionalLong becameTrue(Predicate<ClusterView> condition, Span before, Span wait) {
    long order = Math.max(before.after(), wait.last() - MAX_TESTED);
    ClusterView view = events.viewAt(order);
    boolean holds = condition.test(view);
    OptionalLong since = OptionalLong.empty();
    while (order < wait.last() && !(holds && order >= wait.after())) {
      Event event = events.event(++order).orElseThrow().event();
      view = EventFold.fold(view, event);
      boolean held = holds;
      holds = condition.test(view);
      since = !holds ? OptionalLong.empty() : held ? since : OptionalLong.of(event.getNanos());
    }
    return since;
  }

  private Stream<Event> during(Span span) {
    return LongStream.rangeClosed(span.after() + 1, span.last())
        .boxed()
        .flatMap(order -> events.event(order).stream())
        .map(LabEvent::event);
  }
}
