package sandstore.lab.event;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event;
import sandstore.wire.events.IdleEvents;

/**
 * The ordered events of a running cluster or a recording, and the view after each. Any thread may
 * read any part, repeatedly.
 */
public interface EventTimeline {
  /** The order of the oldest available event; {@code last() + 1} if there is none. */
  long first();

  /** Order of the newest event; 0 when there is none. */
  long last();

  /** Returns the event; empty if it has not arrived or is no longer kept. */
  Optional<LabEvent> event(long order);

  /**
   * Returns the view after an event. A future order gives the newest view. An order that is too old
   * gives the empty view.
   */
  ClusterView viewAt(long order);

  /**
   * Second 0 of the clock that views show, in the lab's nanoseconds: the time of the first event.
   */
  default long originNanos() {
    return event(first()).map(LabEvent::receivedNanos).orElse(0L);
  }

  /** The kept events after the event of this order, oldest first. */
  default Stream<LabEvent> after(long order) {
    return LongStream.rangeClosed(Math.max(first(), order + 1), last())
        .mapToObj(this::event)
        .flatMap(Optional::stream);
  }

  /** Whether an event that an idle cluster does not have has come after this one. */
  default boolean hasActivityAfter(long order) {
    return after(order)
        .map(LabEvent::event)
        .anyMatch(event -> !IdleEvents.includes(event) && !event.hasContentsSurveyed());
  }

  /** The timeline that this one is a snapshot of; otherwise itself. */
  default EventTimeline source() {
    return this;
  }

  /** Some events from before {@link #first}, oldest first; see {@link RetainedEvents}. */
  default List<LabEvent> retained() {
    return List.of();
  }

  /**
   * The order of the newest event of this kind that may be missing; 0 if none is. All later ones
   * are in {@link #available}.
   */
  default long droppedUpTo(Event.KindCase kind) {
    return first() - 1;
  }

  /** The retained events, then those from {@link #first} to {@link #last}. */
  default Stream<LabEvent> available() {
    return Stream.concat(
        retained().stream(),
        LongStream.rangeClosed(first(), last()).mapToObj(this::event).flatMap(Optional::stream));
  }
}
