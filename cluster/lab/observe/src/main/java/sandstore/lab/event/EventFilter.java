package sandstore.lab.event;

import java.util.function.Predicate;
import sandstore.proto.Event;

/**
 * Hides the events that would reveal the cause of an incident. A hidden event is lost: it appears
 * in no view, log or recording. Thread-safe.
 */
public final class EventFilter {
  private static final Predicate<Event> NOTHING = event -> false;

  private volatile Predicate<Event> hidden = NOTHING;

  boolean hides(Event event) {
    return hidden.test(event);
  }

  /** Hides exactly these events from now on. */
  public void on(Predicate<Event> events) {
    hidden = events;
  }

  public void off() {
    hidden = NOTHING;
  }
}
