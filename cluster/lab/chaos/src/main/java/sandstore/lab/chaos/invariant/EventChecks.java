// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.invariant;

import java.util.List;
import sandstore.lab.event.EventLog;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.EventFold;
import sandstore.wire.clock.ClusterClock;

/**
 * Passes each event of a cluster to the invariants, once and in order. It takes the events that its
 * listener has missed from the event log. If they are gone there too, or a node has lost events,
 * the invariants that need them have no verdict. Thread-safe.
 */
final class EventChecks {
  private static final int BATCH_SIZE = 1_000;

  private final List<InvariantTracker> trackers;
  private final EventLog log;
  private final ClusterClock clock;
  private ClusterView before;
  private long checked;
  private volatile long healthySince;

  /**
   * Starts with the first event of the cluster if the log still has it.
   *
   * @param now the view to start from otherwise
   */
  EventChecks(List<InvariantTracker> trackers, EventLog log, ClusterView now, ClusterClock clock) {
    this.clock = clock;
    this.trackers = trackers;
    this.log = log;
    this.before = log.event(1).isPresent() ? ClusterView.EMPTY : now;
    this.checked = before.order();
  }

  /** The cluster time at which the cluster became healthy; 0 if it is not. */
  long healthySince() {
    return healthySince;
  }

  /** Checks this event, and those before it that were not checked yet. */
  synchronized void onEvent(LabEvent event, ClusterView after) {
    readLog(event.order() - 1);
    if (event.order() == checked + 1) {
      check(event, after);
    } else if (event.order() > checked) {
      skipTo(event.order(), after);
    }
  }

  /** Checks all events that this view includes. */
  synchronized void catchUp(ClusterView now) {
    readLog(now.order());
    if (checked < now.order()) {
      skipTo(now.order(), now);
    }
  }

  /** Stops early at an event that the log no longer has. */
  private void readLog(long upTo) {
    while (checked < upTo) {
      List<LabEvent> events = log.after(checked, (int) Math.min(BATCH_SIZE, upTo - checked));
      if (events.isEmpty() || events.get(0).order() != checked + 1) {
        return;
      }
      events.forEach(event -> check(event, EventFold.fold(before, event.event())));
    }
  }

  private void check(LabEvent event, ClusterView after) {
    if (event.event().hasEventsLost()) {
      missed("events of " + event.event().getNode() + " were lost before e" + event.order());
    }
    for (InvariantTracker tracker : trackers) {
      tracker.inspect(() -> tracker.invariant().onEvent(event, before, after, tracker));
    }
    if (InvariantContext.dropsMessage(event.event())) {
      healthySince = 0;
    }
    advance(event.order(), after);
  }

  private void skipTo(long order, ClusterView view) {
    missed("the events e" + (checked + 1) + " to e" + order + " came too fast to be checked");
    healthySince = 0;
    advance(order, view);
  }

  private void missed(String sentence) {
    trackers.stream()
        .filter(tracker -> tracker.invariant().uses(Invariant.Evidence.EVENTS))
        .forEach(tracker -> tracker.unknown(sentence));
  }

  private void advance(long order, ClusterView view) {
    checked = order;
    before = view;
    if (!InvariantContext.healthy(view)) {
      healthySince = 0;
    } else if (healthySince == 0) {
      healthySince = clock.nanos();
    }
  }
}
