package sandstore.lab.incident;

import sandstore.lab.event.LabEvent;
import sandstore.proto.Event;

/**
 * An event as evidence for a fault.
 *
 * @param aheadMillis how far the clock of the reporting node was ahead of the lab's clock
 */
record IncidentTrace(Event event, long aheadMillis) {
  /**
   * @param nowNanos {@link System#nanoTime}, which all processes of this machine share
   * @param nowMillis the lab's wall clock at that time
   */
  static IncidentTrace of(LabEvent event, long nowNanos, long nowMillis) {
    Event reported = event.event();
    long then = nowMillis - (nowNanos - reported.getNanos()) / 1_000_000;
    return new IncidentTrace(reported, reported.getAtMillis() - then);
  }

  boolean reportedBy(String node) {
    return event.getNode().equals(node);
  }
}
