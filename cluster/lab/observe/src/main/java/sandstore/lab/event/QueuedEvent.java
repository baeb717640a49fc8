package sandstore.lab.event;

import sandstore.proto.Event;
import sandstore.wire.events.IdleEvents;

/**
 * An event on its way into the view.
 *
 * @param folded runs when the view has the event
 * @param hidden the event is not folded, but its callback runs
 */
record QueuedEvent(Event event, Runnable folded, boolean hidden) {
  /** An entry without an event. The callback runs when all earlier entries are folded. */
  static QueuedEvent marker(Runnable reached) {
    return new QueuedEvent(Event.getDefaultInstance(), reached, true);
  }

  boolean isIdle() {
    return IdleEvents.includes(event);
  }
}
