package sandstore.shell.view;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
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
    ClusterView view, EventTimeline eventTimeline, long order, long nowNanos, boolean live) {
  private static final long NANOS_A_MILLI = 1_000_000;

  /** The events of no cluster. */
  public static final EventTimeline NOTHING =
      new EventTimeline() {
        @Override
        public long first() {
          return 1;
        }

        @Override
        public long last() {
          return 0;
        }

        @Override
        public Optional<LabEvent> event(long order) {
          return Optional.empty();
        }

        @Override
        public ClusterView viewAt(long order) {
          return ClusterView.EMPTY;
        }
      };

  /** The newest moment. */
  public static Moment live(EventTimeline eventTimeline, long nowNanos) {
    long order = eventTimeline.last();
    return new Moment(eventTimeline.viewAt(order), eventTimeline, order, nowNanos, true);
  }

  /** The moment right after an event. */
  public static Moment at(EventTimeline eventTimeline, long order) {
    long there = Math.max(Math.min(eventTimeline.first(), eventTimeline.last()), order);
    long at = Math.min(there, eventTimeline.last());
    long nanos = eventTimeline.event(at).map(LabEvent::receivedNanos).orElse(0L);
    return new Moment(eventTimeline.viewAt(at), eventTimeline, at, nanos, false);
  }

  /** Milliseconds since that time. */
  public long ageMillis(long nanos) {
    return (nowNanos - nanos) / NANOS_A_MILLI;
  }

  /**
   * Visits events from the newest to older ones, up to this age, while {@code more} returns true.
   */
  public void back(long millis, Predicate<LabEvent> more) {
    long oldest = nowNanos - millis * NANOS_A_MILLI;
    for (long i = order; i >= eventTimeline.first(); i--) {
      Optional<LabEvent> event = eventTimeline.event(i);
      if (event.isEmpty() || event.get().receivedNanos() < oldest || !more.test(event.get())) {
        return;
      }
    }
  }

  /** Events of the last milliseconds, oldest first; only the newest {@code limit} of them. */
  public List<LabEvent> recent(long millis, int limit) {
    List<LabEvent> events = new ArrayList<>();
    back(
        millis,
        e -> {
          events.add(e);
          return events.size() < limit;
        });
    Collections.reverse(events);
    return events;
  }

  /** The newest events that match, newest first, among the last {@code reach} events. */
  public List<LabEvent> newest(int limit, int reach, Predicate<LabEvent> wanted) {
    List<LabEvent> found = new ArrayList<>();
    long end = Math.max(eventTimeline.first(), order - reach + 1);
    for (long i = order; i >= end && found.size() < limit; i--) {
      eventTimeline.event(i).filter(wanted).ifPresent(found::add);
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

  /** Seconds from the first saved event to this one. */
  public double seconds(LabEvent event) {
    long zero = eventTimeline.event(eventTimeline.first()).map(LabEvent::receivedNanos).orElse(0L);
    return (event.receivedNanos() - zero) / 1e9;
  }
}
