// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.output;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event;

/** A timeline whose events and views are changed when they are read. */
final class RedactedTimeline implements EventTimeline {
  private final EventTimeline original;
  private final UnaryOperator<LabEvent> events;
  private final UnaryOperator<ClusterView> views;

  /** By order. Each frame of a film reads the recent events again. */
  private final Map<Long, LabEvent> changed = new ConcurrentHashMap<>();

  RedactedTimeline(
      EventTimeline original, UnaryOperator<LabEvent> events, UnaryOperator<ClusterView> views) {
    this.original = original;
    this.events = events;
    this.views = views;
  }

  @Override
  public long first() {
    return original.first();
  }

  @Override
  public long last() {
    return original.last();
  }

  @Override
  public Optional<LabEvent> event(long order) {
    return original.event(order).map(at -> changed.computeIfAbsent(order, _ -> events.apply(at)));
  }

  @Override
  public ClusterView viewAt(long order) {
    return views.apply(original.viewAt(order));
  }

  @Override
  public long originNanos() {
    return original.originNanos();
  }

  @Override
  public boolean hasActivityAfter(long order) {
    return original.hasActivityAfter(order);
  }

  @Override
  public List<LabEvent> retained() {
    return original.retained().stream().map(events).toList();
  }

  @Override
  public long droppedUpTo(Event.KindCase kind) {
    return original.droppedUpTo(kind);
  }
}
