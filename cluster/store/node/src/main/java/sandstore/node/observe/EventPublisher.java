package sandstore.node.observe;

import java.io.Closeable;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import sandstore.node.disk.RingFile;
import sandstore.proto.Event;
import sandstore.proto.NodeState;
import sandstore.proto.SubscribeRequest;
import sandstore.wire.NodeId;
import sandstore.wire.clock.RealTime;
import sandstore.wire.events.EventLogFile;
import sandstore.wire.events.IdleEvents;

/**
 * Numbers and stores the events of one incarnation of one node, and sends them to subscribers.
 * Thread-safe.
 *
 * <p><b>The state and its position among the events.</b> A subscription begins with a {@code
 * NodeState}, followed by the events that are not in that state. The node does not stop while it
 * builds the state. Instead, {@link #capture} reads the position first and the state second. So
 * every event up to the position is in the state, because each part of the node changes, reports
 * and describes its state under one lock.
 *
 * <p>The state may include a few later events too. The subscriber gets these again, marked as
 * {@code retold}. That is harmless, because events carry absolute values: the subscriber ends in
 * the same state as the node. But a value such as the commit index can seem to go back for a
 * moment, so checks that look for this skip marked events. While the node is quiet, the state is
 * exact; {@link #capture} tries a few times to get an exact one.
 */
@RealTime("events must reach the lab during a stop")
public final class EventPublisher implements EventReporter, Closeable {
  /** The maximum number of events in the queue of one subscriber. */
  static final int QUEUE = 8192;

  private static final int CAPTURE_ATTEMPTS = 3;

  private final NodeId node;
  private final long incarnation;
  private final RingFile ring;
  private final LongSupplier clock;
  private final int queueLimit;
  private final List<EventSubscriber> subscribers = new CopyOnWriteArrayList<>();
  private volatile Runnable activityListener = () -> {};
  private long sequence;

  /**
   * @param clock the node's wall clock, in milliseconds since 1970
   */
  public EventPublisher(NodeId node, long incarnation, RingFile ring, LongSupplier clock) {
    this(node, incarnation, ring, clock, QUEUE);
  }

  EventPublisher(NodeId node, long incarnation, RingFile ring, LongSupplier clock, int queueLimit) {
    this.clock = clock;
    this.node = node;
    this.incarnation = incarnation;
    this.ring = ring;
    this.queueLimit = queueLimit;
  }

  @Override
  public synchronized void report(Event.Builder event) {
    Event stamped = stamp(event, ++sequence);
    ring.append(stamped.toByteArray());
    for (EventSubscriber subscriber : subscribers) {
      subscriber.offer(stamped);
    }
    if (!IdleEvents.includes(stamped)) {
      activityListener.run();
    }
  }

  /** Sets the callback for each event that an idle node does not have. It must not block. */
  public void onActivity(Runnable listener) {
    activityListener = listener;
  }

  Event stamp(Event.Builder event, long number) {
    return event
        .setNode(node.name())
        .setIncarnation(incarnation)
        .setSequence(number)
        .setNanos(System.nanoTime())
        .setAtMillis(clock.getAsLong())
        .build();
  }

  /** The sequence number of the last event; 0 before the first. */
  public synchronized long position() {
    return sequence;
  }

  /**
   * Sends the deferred events, and defers later idle events for this time; 0 defers none.
   *
   * @return the sequence number of the last event that is not deferred
   */
  public synchronized long flushAndDefer(long millis) {
    subscribers.forEach(subscriber -> subscriber.flushAndDefer(millis));
    return sequence;
  }

  public long incarnation() {
    return incarnation;
  }

  /** Returns the current state, with its position among the events in {@code upto_sequence}. */
  public NodeState capture(Supplier<NodeState> state) {
    NodeState captured;
    long before;
    long after;
    int attempt = 0;
    do {
      before = position();
      captured = state.get();
      after = position();
    } while (after != before && ++attempt < CAPTURE_ATTEMPTS);
    return captured.toBuilder().setUptoSequence(before).setTakenSequence(after).build();
  }

  /**
   * Sends events to one subscriber, from a new thread, until the subscriber cancels or this
   * publisher is closed. Returns at once. Call it within the gRPC method that received the request.
   *
   * <p>With incarnation 0, the subscriber gets a {@code NodeState}, then all later events. With the
   * position of its last event, it gets the events since then, if the ring still has them all; then
   * a {@code NodeState}, then all later events. If the position is of an older incarnation, it gets
   * this incarnation from its first event. If events are missing, it gets {@code EventsLost} and a
   * {@code NodeState} instead.
   *
   * @param state describes the node now; called on the subscription's thread, without any lock
   */
  public Closeable subscribe(SubscribeRequest from, EventOutput out, Supplier<NodeState> state) {
    EventSubscriber subscriber = new EventSubscriber(this, out, () -> capture(state), queueLimit);
    synchronized (this) {
      // Under the lock, so that every event after this position is in the queue.
      subscribers.add(subscriber);
      subscriber.start(from, sequence);
    }
    return subscriber;
  }

  int subscriberCount() {
    return subscribers.size();
  }

  void remove(EventSubscriber subscriber) {
    subscribers.remove(subscriber);
  }

  /** The events of this incarnation after {@code after}, up to {@code last}, that the ring has. */
  List<Event> stored(long after, long last) {
    return new EventLogFile(ring.content())
        .after(incarnation, after).stream().filter(e -> e.getSequence() <= last).toList();
  }

  /** Subscribers still get the events in their queues, then the end of the stream. */
  @Override
  public void close() {
    subscribers.forEach(EventSubscriber::end);
  }
}
