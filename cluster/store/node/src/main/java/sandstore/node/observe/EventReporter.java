package sandstore.node.observe;

import sandstore.proto.Event;

/** Accepts events. Must not block, and never throws. */
@FunctionalInterface
public interface EventReporter {
  /**
   * Stores the event in the ring before it returns.
   *
   * @param event with only its kind set; the reporter fills in number, node and time
   */
  void report(Event.Builder event);
}
