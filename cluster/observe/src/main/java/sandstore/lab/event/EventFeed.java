package sandstore.lab.event;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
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
  private static final int QUEUE = 1 << 16;
  private static final int BATCH = 256;
  private static final Runnable NOTHING = () -> {};

  /** Makes the next view. */
  public interface Folding {
    ClusterView fold(ClusterView before, Event event);
  }

  /** An entry of the queue. A hidden event is not folded, but its callback runs. */
  private record Item(Event event, Runnable folded, boolean hidden, boolean last) {}

  private final BlockingQueue<Item> queue = new LinkedBlockingQueue<>(QUEUE);
  private final EventLog log;
  private final Object changed = new Object();
  private final Folding folding;
  private final ViewListeners listeners;
  private final EventFilter eventFilter = new EventFilter();
  private final Thread thread;
  private volatile ClusterView view;
  private volatile @Nullable RuntimeException broken;

  public EventFeed(ClusterView start, Folding folding, ViewListeners listeners) {
    this.view = start;
    this.log = new EventLog(EventLog.CAPACITY, start);
    this.folding = folding;
    this.listeners = listeners;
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
    put(new Item(event, folded, eventFilter.hides(event), false));
  }

  private void put(Item item) {
    Uninterruptibles.putUninterruptibly(queue, item); // an interrupt must not lose an event
  }

  private void run() {
    List<Item> batch = new ArrayList<>();
    try {
      boolean open = true;
      while (open) {
        batch.add(queue.take());
        queue.drainTo(batch, BATCH);
        for (Item item : batch) {
          if (item.last()) {
            open = false;
          } else if (item.hidden()) {
            item.folded().run();
          } else {
            fold(item);
          }
        }
        batch.clear();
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

  private void fold(Item item) {
    LabEvent event = new LabEvent(log.last() + 1, System.nanoTime(), item.event());
    ClusterView after = folding.fold(view, item.event());
    log.add(event, after);
    view = after;
    listeners.publish(event, after);
    item.folded().run();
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
    Item mark = new Item(Event.getDefaultInstance(), folded::countDown, true, false);
    if (Thread.currentThread() == thread || !thread.isAlive() || !queue.offer(mark)) {
      return;
    }
    try {
      var unused = folded.await(atMost.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the caller gets the view as it is
    }
  }

  /** Folds what has been submitted so far, then ends. */
  public void finish() throws InterruptedException {
    put(new Item(Event.getDefaultInstance(), NOTHING, false, true));
    thread.join();
  }
}
