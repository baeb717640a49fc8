package sandstore.lab.event;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The events that wait for the feed's thread. Any thread adds them, and one thread takes them.
 *
 * <p>Each delivery wakes several threads in a node and in the lab. So while the cluster is idle and
 * nothing watches it, the nodes defer their {@link IdleEvents}. The queue fetches them every few
 * seconds, and before it passes on any other event. It sorts them by the nodes' monotonic clock,
 * which all processes of a machine share. So the log and a recording get every event, with the time
 * at which it happened.
 */
final class EventQueue {
  /** Deferral begins after this time without activity. It is also the period of the fetches. */
  static final Duration PERIOD = Duration.ofSeconds(4);

  private static final int CAPACITY = 1 << 16;
  private static final int BATCH = 256;

  /**
   * Events in the order in which they are folded.
   *
   * @param deferred they happened some time ago, and come first
   */
  record Batch(List<QueuedEvent> deferred, List<QueuedEvent> live) {}

  private final BlockingQueue<QueuedEvent> queue = new LinkedBlockingQueue<>(CAPACITY);
  private final Semaphore activity = new Semaphore(0);
  private final LongSupplier nanos;
  private final BooleanSupplier watched;
  private volatile Optional<IdleEventSource> nodes = Optional.empty();
  private volatile long activeNanos;
  private volatile boolean deferring;

  /**
   * @param watched whether a reader needs each event at once
   */
  EventQueue(LongSupplier nanos, BooleanSupplier watched) {
    this.nanos = nanos;
    this.watched = watched;
    this.activeNanos = nanos.getAsLong();
  }

  void setSource(IdleEventSource source) {
    nodes = Optional.of(source);
  }

  /** Blocks while the queue is full. An interrupt must not lose an event. */
  void put(QueuedEvent entry) {
    Uninterruptibles.putUninterruptibly(queue, entry);
    if (!entry.isIdle()) {
      markActive();
    }
  }

  /** Adds a marker. Returns false if the queue is full. */
  boolean offerMarker(Runnable reached) {
    markActive();
    return queue.offer(QueuedEvent.marker(reached));
  }

  /** Ends the deferral, and delays the next one. Returns whether events were being deferred. */
  boolean markActive() {
    activeNanos = nanos.getAsLong();
    boolean was = deferring;
    if (was) {
      activity.release();
    }
    return was;
  }

  /** Waits for the next events. The batch can be empty. */
  Batch take() throws InterruptedException {
    if (deferring) {
      if (isIdle()) {
        // Activity and the end of the period both lead to a fetch.
        var unused = activity.tryAcquire(PERIOD.toNanos(), TimeUnit.NANOSECONDS);
      }
      return fetch();
    }
    if (isIdle() && queue.isEmpty()) {
      deferring = true;
      return fetch();
    }
    List<QueuedEvent> live = new ArrayList<>();
    live.add(queue.take());
    queue.drainTo(live, BATCH);
    return new Batch(List.of(), live);
  }

  private boolean isIdle() {
    return nodes.isPresent()
        && nanos.getAsLong() - activeNanos >= PERIOD.toNanos()
        && !watched.getAsBoolean();
  }

  /** Sorts only the idle events before the first other event. Each node keeps its order. */
  private Batch fetch() throws InterruptedException {
    activity.drainPermits();
    boolean idle = isIdle();
    nodes.orElseThrow().fetch(idle ? PERIOD.multipliedBy(2) : Duration.ZERO);
    deferring = idle;
    List<QueuedEvent> arrived = new ArrayList<>();
    queue.drainTo(arrived);
    Batch batch = new Batch(new ArrayList<>(), new ArrayList<>());
    long until =
        arrived.stream()
            .filter(entry -> !entry.isIdle() && !entry.hidden())
            .mapToLong(entry -> entry.event().getNanos())
            .min()
            .orElse(Long.MAX_VALUE);
    Set<String> active = new HashSet<>();
    for (QueuedEvent entry : arrived) {
      String node = entry.event().getNode();
      if (!entry.isIdle() || entry.event().getNanos() > until) {
        active.add(node);
      }
      (active.contains(node) ? batch.live() : batch.deferred()).add(entry);
    }
    batch.deferred().sort(Comparator.comparingLong(entry -> entry.event().getNanos()));
    return batch;
  }
}
