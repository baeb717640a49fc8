package sandstore.node.observe;

import io.grpc.stub.ServerCallStreamObserver;
import java.io.Closeable;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.proto.Event;
import sandstore.proto.NodeState;
import sandstore.proto.SubscribeRequest;
import sandstore.wire.clock.RealTime;
import sandstore.wire.error.Failures;
import sandstore.wire.events.IdleEvents;
import sandstore.wire.transport.DaemonThreads;

/**
 * One subscriber of the event stream: a bounded queue, and a thread that sends the queued events as
 * fast as the subscriber accepts them. Adding to the queue never blocks.
 *
 * <p>After a pause, the first event is sent at once. Events of the next {@link #LINGER_NANOS} are
 * sent together, because each separate delivery wakes four threads here and in the subscriber.
 *
 * <p>{@link IdleEvents} wait that long before they are sent, so that the steps of a heartbeat share
 * one delivery. The lab can ask to defer them. They then wait in the queue, and wake no thread.
 */
@RealTime("events must reach the lab during a stop")
final class EventSubscriber implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(EventSubscriber.class);

  /** Too short to notice on a screen; under load it collects dozens of events. */
  private static final long LINGER_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /**
   * Under sustained load, the deliveries would cost a fifth of all processor time. So they are
   * rarer then.
   */
  private static final long LOADED_LINGER_NANOS = TimeUnit.MILLISECONDS.toNanos(60);

  /** Changes or sampled calls that follow each other more quickly than this are a load. */
  private static final long LOAD_GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** A load is sustained once it is so far ahead of that rate. */
  private static final long SUSTAINED_NANOS = 20 * LOAD_GAP_NANOS;

  private final EventPublisher publisher;
  private final EventOutput out;
  private final @Nullable ServerCallStreamObserver<?> call;
  private final Supplier<NodeState> state;
  private final int limit;

  // guarded by this
  private final Deque<Event> queue = new ArrayDeque<>();
  private boolean overflowed;
  private boolean ending;
  private boolean closed;

  /** The sending thread collects events; a new event need not wake it. */
  private boolean lingering;

  /** The sending thread collects idle events; only another kind of event wakes it. */
  private boolean collectingIdle;

  private boolean deferrable;

  /** When the changes so far would end, with {@link #LOAD_GAP_NANOS} between them. */
  private long loadEndsNanos = System.nanoTime();

  /** Idle events wait until this time, in {@link System#nanoTime}. */
  private long deferredUntil = System.nanoTime();

  // used only by the sending thread
  private boolean sentSinceLinger; // an event that is not idle
  private long sentSequence; // the subscriber has all events up to this one
  private long stateSequence; // events up to this one may be in the last state that was sent

  EventSubscriber(EventPublisher publisher, EventOutput out, Supplier<NodeState> state, int limit) {
    this.publisher = publisher;
    this.out = out;
    this.state = state;
    this.limit = limit;
    this.call = out.stream() instanceof ServerCallStreamObserver<?> c ? c : null;
    if (call != null) {
      call.setOnReadyHandler(this::wake);
      call.setOnCancelHandler(this::close);
    }
  }

  /**
   * @param position every event after it will be offered
   */
  synchronized void start(SubscribeRequest from, long position) {
    deferrable = from.getDeferrable();
    new DaemonThreads("events-to-reader").newThread(() -> run(from, position)).start();
  }

  /** Called in the order of the sequence numbers. */
  synchronized void offer(Event event) {
    if (overflowed || closed) {
      return;
    }
    if (queue.size() >= limit) {
      overflowed = true;
      queue.clear();
    } else {
      queue.add(event);
      trackLoad(event);
      if (!IdleEvents.includes(event)) {
        deferredUntil = event.getNanos();
        collectingIdle = false;
      }
      boolean waits = lingering || collectingIdle || event.getNanos() - deferredUntil < 0;
      if (waits && queue.size() < limit / 2) {
        return;
      }
    }
    notifyAll();
  }

  /**
   * An election ends the load at once, because the order of its events across the nodes matters.
   */
  private void trackLoad(Event event) {
    switch (event.getKindCase()) {
      case FILE_COMMITTED, REPLICAS_REPLACED -> countLoad(event, 1);
      // Reads change nothing, but under load most of their calls get no event.
      case RPC_RECEIVED -> countLoad(event, Math.max(0, event.getRpcReceived().getLikeIt() - 1));
      case PRE_VOTE_STARTED, TERM_ADVANCED, ROLE_CHANGED -> endLoad();
      default -> {}
    }
  }

  private void countLoad(Event event, long changes) {
    long ahead = Math.max(0, loadEndsNanos - event.getNanos()) + changes * LOAD_GAP_NANOS;
    loadEndsNanos = event.getNanos() + Math.min(ahead, 3 * SUSTAINED_NANOS / 2);
  }

  private boolean isLoaded() {
    return loadEndsNanos - System.nanoTime() >= SUSTAINED_NANOS;
  }

  private void endLoad() {
    if (isLoaded()) {
      notifyAll();
    }
    loadEndsNanos = System.nanoTime();
  }

  /** Sends the queued events, and defers later idle events for this time. */
  synchronized void flushAndDefer(long millis) {
    endLoad();
    if (deferrable) {
      deferredUntil = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
      notifyAll();
    }
  }

  private synchronized void wake() {
    notifyAll();
  }

  /** No event will follow. */
  synchronized void end() {
    ending = true;
    notifyAll();
  }

  @Override
  public synchronized void close() {
    closed = true;
    queue.clear();
    notifyAll();
  }

  private void run(SubscribeRequest from, long position) {
    try {
      begin(from, position);
      flush();
      while (awaitWork()) {
        for (Event next = poll(Long.MAX_VALUE); next != null; next = poll(Long.MAX_VALUE)) {
          send(next);
        }
        if (clearOverflow()) {
          restart();
        }
        flush();
      }
      if (!isClosed()) {
        out.stream().onCompleted();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      if (!isClosed()) {
        LOG.warn("an event stream failed", e);
        out.stream().onError(Failures.toStatus(e));
      }
    } finally {
      close();
      publisher.remove(this);
    }
  }

  private void begin(SubscribeRequest from, long position) throws InterruptedException {
    if (from.getIncarnation() == 0) {
      sendState(state.get());
      return;
    }
    boolean sameIncarnation = from.getIncarnation() == publisher.incarnation();
    sentSequence = sameIncarnation ? from.getAfterSequence() : 0;
    List<Event> missed = publisher.stored(sentSequence, position);
    if (missed.size() != position - sentSequence) {
      restart();
      return;
    }
    for (Event event : missed) {
      send(event);
    }
    NodeState now = state.get();
    for (Event e = poll(now.getUptoSequence()); e != null; e = poll(now.getUptoSequence())) {
      send(e);
    }
    if (sentSequence == now.getUptoSequence()) { // otherwise the queue has overflowed
      sendState(now);
    }
  }

  /** Reports the lost events, and continues from the current state. */
  private void restart() throws InterruptedException {
    NodeState now = state.get();
    long upto = now.getUptoSequence();
    if (upto > sentSequence) {
      Event.Builder event = Event.newBuilder();
      event.getEventsLostBuilder().setFirst(sentSequence + 1).setLast(upto);
      deliver(publisher.stamp(event, upto));
    }
    sendState(now);
  }

  private void sendState(NodeState now) throws InterruptedException {
    deliver(publisher.stamp(Event.newBuilder().setNodeState(now), now.getUptoSequence()));
    sentSequence = now.getUptoSequence();
    stateSequence = now.getTakenSequence();
  }

  /** Skips an event that the subscriber has. Marks one that may be in the last state. */
  private void send(Event event) throws InterruptedException {
    if (event.getSequence() > sentSequence) {
      boolean retold = event.getSequence() <= stateSequence;
      deliver(retold ? event.toBuilder().setRetold(true).build() : event);
      sentSequence = event.getSequence();
    }
  }

  private void deliver(Event event) throws InterruptedException {
    sentSinceLinger |= !IdleEvents.includes(event);
    if (out.add(event)) {
      flush();
    }
  }

  private void flush() throws InterruptedException {
    if (!out.isEmpty() && awaitReady()) {
      out.flush();
    }
  }

  /** False if the subscriber has cancelled. */
  private synchronized boolean awaitReady() throws InterruptedException {
    while (!closed && call != null && !call.isReady()) {
      wait();
    }
    return !closed;
  }

  /** False if no event will follow. */
  private synchronized boolean awaitWork() throws InterruptedException {
    if (queue.isEmpty() && sentSinceLinger) {
      linger();
    }
    while (!closed && !overflowed && queue.isEmpty() && !ending) {
      wait();
    }
    collectIdleEvents();
    return !closed && (overflowed || !queue.isEmpty());
  }

  /** Waits for the next steps of a heartbeat that has just begun. Any other event ends the wait. */
  private synchronized void collectIdleEvents() throws InterruptedException {
    if (!queue.isEmpty() && !ending && queue.stream().allMatch(IdleEvents::includes)) {
      collectingIdle = true;
      long left = queue.getFirst().getNanos() + LINGER_NANOS - System.nanoTime();
      TimeUnit.NANOSECONDS.timedWait(this, left);
      collectingIdle = false;
    }
  }

  /** Waits a moment after a delivery, so that the next events are sent together. */
  private synchronized void linger() throws InterruptedException {
    sentSinceLinger = false;
    lingering = true;
    long began = System.nanoTime();
    for (long left = lingerNanos();
        left > 0 && !closed && !overflowed && !ending && queue.size() < limit / 2;
        left = began + lingerNanos() - System.nanoTime()) {
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    lingering = false;
  }

  private long lingerNanos() {
    return isLoaded() ? LOADED_LINGER_NANOS : LINGER_NANOS;
  }

  private synchronized @Nullable Event poll(long upto) {
    Event head = queue.peek();
    return head != null && head.getSequence() <= upto ? queue.poll() : null;
  }

  /** Returns whether the queue has overflowed, and lets it accept events again. */
  private synchronized boolean clearOverflow() {
    boolean was = overflowed;
    overflowed = false;
    return was;
  }

  private synchronized boolean isClosed() {
    return closed;
  }
}
