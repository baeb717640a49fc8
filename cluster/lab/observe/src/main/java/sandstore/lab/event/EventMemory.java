package sandstore.lab.event;

import java.lang.ref.WeakReference;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A state that is computed from all events up to a moment. For a later moment it only adds the new
 * events. Otherwise it starts again from the beginning; the result is the same.
 */
public final class EventMemory<S> {
  private static final int REACH = 100_000;

  /** An event of a timeline. */
  public interface Place {
    EventTimeline timeline();

    /** 0 is before the first event. */
    long order();
  }

  private final Supplier<S> start;
  private final BiConsumer<S, LabEvent> fold;

  /** Weak, because a view outlives its cluster, whose events take about 50 MB. */
  private WeakReference<EventTimeline> timeline = new WeakReference<>(null);

  private @Nullable S state;
  private long order;
  private long originNanos;

  public EventMemory(Supplier<S> start, BiConsumer<S, LabEvent> fold) {
    this.start = start;
    this.fold = fold;
  }

  /** Reads the state under a lock, because several threads can draw the same view. */
  public synchronized <T> T read(Place moment, Function<S, T> reader) {
    return reader.apply(at(moment));
  }

  public synchronized S at(Place moment) {
    S now = state;
    EventTimeline events = moment.timeline();
    if (now == null
        || !timeline.refersTo(events.source())
        || originNanos != events.originNanos()
        || moment.order() < order
        || order + 1 < events.first()) {
      now = start.get();
      timeline = new WeakReference<>(events.source());
      originNanos = events.originNanos();
      order = Math.max(events.first() - 1, moment.order() - REACH);
    }
    S folded = now;
    for (long i = order + 1; i <= moment.order(); i++) {
      events.event(i).ifPresent(event -> fold.accept(folded, event));
    }
    order = moment.order();
    state = now;
    return now;
  }
}
