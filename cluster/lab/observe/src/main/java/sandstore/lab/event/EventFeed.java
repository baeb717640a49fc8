package sandstore.lab.event;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;

/**
 * Puts all events of a cluster in one order: the order of arrival. One thread numbers each event,
 * folds it into the view, adds it to the log, notifies the listeners and wakes waiting threads.
 *
 * <p>The queue is bounded. A node's stream gets credit for more events only after its events were
 * folded. Other callers wait while the queue is full.
 */
public final class EventFeed {
  private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(1);
  private static final Runnable NOTHING = () -> {};

  /** Makes the next view. */
  public interface Folding {
    ClusterView fold(ClusterView before, Event event);
  }

  private final EventQueue queue;
  private final PausedStalls pausedStalls = new PausedStalls();
  private final ChunkPaths chunkPaths;
  private final TypedContents typedContents;
  private final EventLog log;
  private final Object changed = new Object();
  private final Folding folding;
  private final ViewListeners listeners;
  private final EventFilter eventFilter = new EventFilter();
  private final Thread thread;
  private volatile ClusterView view;
  private volatile @Nullable RuntimeException broken;

  // used only by the feed's thread
  private boolean open = true;
  private long lastNanos = System.nanoTime();

  /** A feed in which all contents are private. */
  public EventFeed(ClusterView start, Folding folding, ViewListeners listeners) {
    this(start, folding, listeners, _ -> false);
  }

  /**
   * Starts the thread.
   *
   * @param isTyped whether a short content was typed at the lab; see {@link TypedContents}
   */
  public EventFeed(
      ClusterView start, Folding folding, ViewListeners listeners, Predicate<String> isTyped) {
    this.typedContents = new TypedContents(isTyped);
    this.view = start;
    this.log = new EventLog(EventLog.CAPACITY, start);
    this.chunkPaths = new ChunkPaths(log);
    this.folding = folding;
    this.listeners = listeners;
    this.queue =
        new EventQueue(System::nanoTime, () -> listeners.needLiveEvents() || log.isFollowed());
    this.thread = new Thread(this::run, "event-feed");
    thread.setDaemon(true);
    thread.start();
  }

  public ClusterView view() {
    return view;
  }

  /** The filter that hides events from the view, the log and the listeners. */
  public EventFilter eventFilter() {
    return eventFilter;
  }

  public EventLog log() {
    return log;
  }

  /** Queues an event from any thread. Blocks only while the queue is full. */
  public void submit(Event event) {
    submit(event, NOTHING);
  }

  /**
   * @param folded runs on the feed's thread once the view has the event; must not block
   */
  void submit(Event event, Runnable folded) {
    queue.put(new QueuedEvent(event, folded, eventFilter.hides(event)));
  }

  /** Lets these nodes defer their events while the cluster is idle; see {@link EventQueue}. */
  public void deferIdleEvents(IdleEventSource nodes) {
    queue.setSource(nodes);
  }

  /** Waits up to a second for deferred events, and keeps all events live for some seconds. */
  public void keepLive() {
    if (queue.markActive()) {
      settle(FETCH_TIMEOUT);
    }
  }

  private void run() {
    try {
      while (open) {
        EventQueue.Batch batch = queue.take();
        batch.deferred().forEach(entry -> fold(entry, entry.event().getNanos()));
        batch.live().forEach(entry -> fold(entry, Long.MAX_VALUE));
        wake();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // only a shutdown interrupts this thread
    } catch (RuntimeException e) {
      broken = e;
      wake();
      throw e;
    }
  }

  /** The event gets the given time, but not one in the future or before the previous event. */
  private void fold(QueuedEvent entry, long nanos) {
    if (!entry.hidden()) {
      lastNanos = Math.max(lastNanos, Math.min(nanos, System.nanoTime()));
      Event marked = chunkPaths.mark(pausedStalls.mark(typedContents.mark(entry.event())), view);
      LabEvent event = new LabEvent(log.last() + 1, lastNanos, marked);
      ClusterView after = folding.fold(view, event.event());
      log.add(event, after);
      view = after;
      listeners.publish(event, after);
    }
    entry.folded().run();
  }

  private void wake() {
    synchronized (changed) {
      changed.notifyAll();
    }
  }

  /**
   * Like {@link #await}, but throws on a timeout.
   *
   * @param otherwise the start of the error message, such as {@code node2 has not ended}
   * @throws DefiniteFailure TIMEOUT if the condition did not hold in time
   */
  public void awaitOrFail(Predicate<ClusterView> condition, Duration within, String otherwise)
      throws InterruptedException {
    if (!await(condition, within)) {
      throw new DefiniteFailure(
          Failure.Code.TIMEOUT, otherwise + " after " + within.toSeconds() + " s");
    }
  }

  /**
   * Waits until the view satisfies the condition.
   *
   * @return whether it did in time
   */
  public boolean await(Predicate<ClusterView> condition, Duration within)
      throws InterruptedException {
    long deadline = System.nanoTime() + within.toNanos();
    while (true) {
      ClusterView seen = view;
      if (condition.test(seen)) {
        return true;
      }
      RuntimeException failure = broken;
      if (failure != null) {
        throw new IllegalStateException("the view cannot follow the events any more", failure);
      }
      synchronized (changed) {
        long left = deadline - System.nanoTime();
        if (left <= 0) {
          return false;
        }
        if (seen == view && broken == null) {
          changed.wait(left / 1_000_000 + 1);
        }
      }
    }
  }

  /**
   * Waits until the view includes all events submitted so far, so a caller sees its own changes.
   * Returns early after {@code atMost}, if the queue is full, or if the feed has ended.
   */
  public void settle(Duration atMost) {
    CountDownLatch folded = new CountDownLatch(1);

    if (Thread.currentThread() == thread
        || !thread.isAlive()
        || !queue.offerMarker(folded::countDown)) {
      return;
    }
    try {
      // After a timeout, the caller reads a view that is older but consistent.
      var unused = folded.await(atMost.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the caller gets the view as it is
    }
  }

  /** Folds what has been submitted so far, then ends. */
  public void finish() throws InterruptedException {
    queue.put(QueuedEvent.marker(() -> open = false));
    thread.join();
  }
}
