package sandstore.lab.event;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.view.ClusterView;

/**
 * Delivers each event, with the view after it, to listeners. Each listener has its own thread and
 * bounded queue, so a slow one delays no other. It misses the events that do not fit its queue, and
 * sees that as a gap in {@link LabEvent#order}. A listener that throws still gets the later events.
 */
public final class ViewListeners {
  private static final Logger LOG = LoggerFactory.getLogger(ViewListeners.class);
  private static final int QUEUE = 10_000;

  private record Update(LabEvent event, ClusterView after) {}

  private final List<BlockingQueue<Update>> queues = new CopyOnWriteArrayList<>();

  private final Set<Subscription> live = ConcurrentHashMap.newKeySet();

  private volatile @Nullable ViewListeners next;

  /** Also delivers the later events to these listeners; null ends that. */
  public void forwardTo(@Nullable ViewListeners others) {
    next = others;
  }

  /** Adds a listener that needs each event at once. Close the returned handle to remove it. */
  public Subscription add(BiConsumer<LabEvent, ClusterView> listener) {
    Subscription handle = addDeferrable(listener);
    live.add(handle);
    return () -> {
      live.remove(handle);
      handle.close();
    };
  }

  boolean needLiveEvents() {
    ViewListeners others = next;
    return !live.isEmpty() || (others != null && others.needLiveEvents());
  }

  /** Like {@link #add}, but the heartbeats of an idle cluster may arrive some seconds late. */
  public Subscription addDeferrable(BiConsumer<LabEvent, ClusterView> listener) {
    BlockingQueue<Update> queue = new ArrayBlockingQueue<>(QUEUE);
    Thread thread = new Thread(() -> deliver(queue, listener), "listener");
    thread.setDaemon(true);
    thread.start();
    queues.add(queue);
    return () -> {
      queues.remove(queue);
      thread.interrupt();
    };
  }

  private static void deliver(
      BlockingQueue<Update> queue, BiConsumer<LabEvent, ClusterView> listener) {
    boolean failed = false;
    try {
      while (true) {
        Update update = queue.take();
        try {
          listener.accept(update.event(), update.after());
        } catch (RuntimeException e) {
          if (!failed) { // once, because it may fail at each event
            LOG.error("a listener failed at event {}", update.event().order(), e);
          }
          failed = true;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // closed: the thread ends here
    }
  }

  /** Queues the event for all listeners. Never blocks. */
  public void publish(LabEvent event, ClusterView after) {
    Update update = new Update(event, after);
    for (BlockingQueue<Update> queue : queues) {
      var unused = queue.offer(update); // refused when full, by design
    }
    ViewListeners others = next;
    if (others != null) {
      others.publish(event, after);
    }
  }
}
