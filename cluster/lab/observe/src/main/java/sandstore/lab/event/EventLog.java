package sandstore.lab.event;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.EventFold;
import sandstore.proto.Event;

/**
 * A ring buffer of the latest events. It also keeps every 256th view, from which it computes the
 * views in between. Events that leave the ring go to {@link RetainedEvents}. Thread-safe.
 */
public final class EventLog implements EventTimeline {
  static final int CAPACITY = 100_000;
  private static final int EVENTS_PER_VIEW = 256;

  private final @Nullable LabEvent[] ring;
  private final @Nullable ClusterView[] views;
  private ClusterView start;
  private ClusterView newest;
  private long begin = 1;
  private long last;
  private long originNanos;
  private EventTimeline source = this;
  private @Nullable RetainedEvents retained;

  /** When {@link #awaitAfter} was last called. */
  private long followedNanos = System.nanoTime() - EventQueue.PERIOD.toNanos();

  /**
   * @param start the view before the first event
   */
  public EventLog(int capacity, ClusterView start) {
    ring = new LabEvent[capacity];
    views = new ClusterView[capacity / EVENTS_PER_VIEW + 1];
    this.start = start;
    this.newest = start;
  }

  /** Discards all events, and continues after this view. */
  public synchronized void restartAt(ClusterView view) {
    last = view.order();
    begin = last + 1;
    start = view;
    newest = view;
    retained = null;
  }

  /** Adds an event and the view after it. A gap in the order discards all earlier events. */
  public synchronized void add(LabEvent event, ClusterView after) {
    if (event.order() != last + 1) {
      begin = event.order();
      start = ClusterView.EMPTY;
      retained = null;
    }
    last = event.order();
    if (last == begin) {
      originNanos = event.receivedNanos();
    }
    LabEvent dropped = ring[slot(last)];
    if (dropped != null && last - ring.length >= begin) {
      retained = retained == null ? new RetainedEvents() : retained;
      retained.offer(dropped);
    }
    ring[slot(last)] = event;
    newest = after;
    if (last % EVENTS_PER_VIEW == 0 || last == begin) {
      views[viewSlot(last)] = after;
    }
    notifyAll();
  }

  /**
   * Returns the events that are kept now. Later events do not change the result. A long read needs
   * this, because each new event in a full ring replaces the oldest one.
   */
  public synchronized EventTimeline snapshot() {
    EventLog copy = new EventLog(ring.length, start);
    System.arraycopy(ring, 0, copy.ring, 0, ring.length);
    System.arraycopy(views, 0, copy.views, 0, views.length);
    copy.source = source;
    copy.newest = newest;
    copy.begin = begin;
    copy.last = last;
    copy.originNanos = originNanos;
    copy.retained = retained == null ? null : retained.copy();
    return copy;
  }

  @Override
  public synchronized EventTimeline source() {
    return source;
  }

  @Override
  public synchronized List<LabEvent> retained() {
    return retained == null ? List.of() : retained.all();
  }

  @Override
  public synchronized long droppedUpTo(Event.KindCase kind) {
    return Math.max(begin - 1, retained == null ? 0 : retained.droppedUpTo(kind));
  }

  @Override
  public synchronized long originNanos() {
    return originNanos;
  }

  private int slot(long order) {
    return (int) (order % ring.length);
  }

  private int viewSlot(long order) {
    return (int) (order / EVENTS_PER_VIEW % views.length);
  }

  @Override
  public synchronized long last() {
    return last;
  }

  @Override
  public synchronized long first() {
    return Math.max(begin, last - ring.length + 1);
  }

  @Override
  public synchronized Optional<LabEvent> event(long order) {
    return order < first() || order > last
        ? Optional.empty()
        : Optional.ofNullable(ring[slot(order)]);
  }

  @Override
  public ClusterView viewAt(long order) {
    ClusterView view;
    List<LabEvent> after;
    synchronized (this) {
      if (order >= last) {
        return newest;
      }
      long from = Math.max(order, first() - 1);
      ClusterView known = null;
      while (known == null && from >= first()) {
        boolean kept = from % EVENTS_PER_VIEW == 0 || from == begin;
        known = kept ? views[viewSlot(from)] : null;
        from -= known == null ? 1 : 0;
      }
      if (known == null && first() > begin) {
        return ClusterView.EMPTY; // the ring no longer has a view to start from
      }
      view = known == null ? start : known;
      after = order > from ? after(from, (int) (order - from)) : List.of();
    }
    for (LabEvent event : after) {
      view = EventFold.fold(view, event.event());
    }
    return view;
  }

  /** Events whose order is greater, oldest first, at most {@code limit}. */
  public synchronized List<LabEvent> after(long order, int limit) {
    List<LabEvent> events = new ArrayList<>();
    for (long i = Math.max(order + 1, first()); i <= last && events.size() < limit; i++) {
      event(i).ifPresent(events::add);
    }
    return events;
  }

  /** Whether a reader has recently waited for new events. */
  synchronized boolean isFollowed() {
    return System.nanoTime() - followedNanos < EventQueue.PERIOD.toNanos();
  }

  /** Like {@link #after}, but waits until there is one. */
  public synchronized List<LabEvent> awaitAfter(long order, int limit) throws InterruptedException {
    followedNanos = System.nanoTime();
    while (last <= order) {
      wait();
    }
    return after(order, limit);
  }
}
