package sandstore.shell.view;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import sandstore.lab.LabSession;
import sandstore.lab.event.EventLog;
import sandstore.lab.event.EventMemory;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.view.ClusterView;

/**
 * The cluster at one point of the event stream.
 *
 * @param view after the event
 * @param order of that event; 0 before the first
 * @param nowNanos on the lab's monotonic clock
 * @param live it is the newest moment, and the clock goes on
 */
public record Moment(
    ClusterView view, EventTimeline timeline, long order, long nowNanos, boolean live)
    implements EventMemory.Place {
  private static final long NANOS_A_MILLI = 1_000_000;

  /** The events of no cluster. */
  private static final EventTimeline NOTHING = new EventLog(1, ClusterView.EMPTY);

  /** The newest moment of a running lab. */
  public static Moment live(LabSession lab) {
    lab.followContents();
    return live(lab.timeline().orElse(NOTHING), System.nanoTime());
  }

  /** The newest moment. */
  public static Moment live(EventTimeline timeline, long nowNanos) {
    long order = timeline.last();
    return new Moment(timeline.viewAt(order), timeline, order, nowNanos, true);
  }

  /** The moment right after an event. */
  public static Moment at(EventTimeline timeline, long order) {
    long there = Math.max(Math.min(timeline.first(), timeline.last()), order);
    long at = Math.min(there, timeline.last());
    // A full ring has no state for its oldest events.
    while (timeline.first() > 1 && at < timeline.last() && timeline.viewAt(at).order() == 0) {
      at++;
    }
    long nanos = timeline.event(at).map(LabEvent::receivedNanos).orElse(0L);
    return new Moment(timeline.viewAt(at), timeline, at, nanos, false);
  }

  /** Milliseconds of the cluster's clock since that time of the lab. */
  public long ageMillis(long nanos) {
    return view.clock().elapsedNanos(nanos, nowNanos) / NANOS_A_MILLI;
  }

  /**
   * Visits at most {@code limit} events from the newest to older ones, up to this age on the
   * cluster's clock, while {@code more} returns true.
   */
  public void back(long millis, int limit, Predicate<LabEvent> more) {
    long oldest = view.clock().clusterNanos(nowNanos) - millis * NANOS_A_MILLI;
    for (long i = order; i >= timeline.first() && i > order - limit; i--) {
      Optional<LabEvent> event = timeline.event(i);
      if (event.isEmpty()
          || view.clock().clusterNanos(event.get().receivedNanos()) < oldest
          || !more.test(event.get())) {
        return;
      }
    }
  }

  /** Events of the last milliseconds, oldest first; only the newest {@code limit} of them. */
  public List<LabEvent> recent(long millis, int limit) {
    List<LabEvent> events = new ArrayList<>();
    back(millis, limit, events::add);
    Collections.reverse(events);
    return events;
  }

  /** The newest events that match, newest first, among the last {@code reach} events. */
  public List<LabEvent> newest(int limit, int reach, Predicate<LabEvent> wanted) {
    List<LabEvent> found = new ArrayList<>();
    long end = Math.max(timeline.first(), order - reach + 1);
    for (long i = order; i >= end && found.size() < limit; i--) {
      timeline.event(i).filter(wanted).ifPresent(found::add);
    }
    return found;
  }

  /** The same as sentences, oldest first. */
  public List<String> sentences(int limit, int reach, Predicate<LabEvent> wanted) {
    List<String> sentences = new ArrayList<>();
    newest(limit, reach, wanted)
        .forEach(e -> sentences.add("e" + e.order() + ": " + EventSentence.of(e.event()) + "."));
    Collections.reverse(sentences);
    return sentences;
  }

  /** Seconds from the first event to this one. */
  public double seconds(LabEvent event) {
    return (event.receivedNanos() - timeline.originNanos()) / 1e9;
  }
}
