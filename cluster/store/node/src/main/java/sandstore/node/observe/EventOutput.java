// SPDX-License-Identifier: Apache-2.0
package sandstore.node.observe;

import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import sandstore.proto.Event;
import sandstore.proto.EventBatch;

/**
 * The gRPC stream of one subscriber. It collects the events of the next message. Only the sending
 * thread uses it.
 */
public final class EventOutput {
  /** A batch ends with the event that reaches this size. */
  static final int BATCH_BYTES = 16 << 10;

  private final StreamObserver<?> stream;
  private final Consumer<List<Event>> send;
  private final int fullBytes;
  private final List<Event> events = new ArrayList<>();
  private int bytes;

  private EventOutput(StreamObserver<?> stream, int fullBytes, Consumer<List<Event>> send) {
    this.stream = stream;
    this.fullBytes = fullBytes;
    this.send = send;
  }

  /** Sends one message for each event. */
  public static EventOutput single(StreamObserver<Event> to) {
    return new EventOutput(to, 0, events -> events.forEach(to::onNext));
  }

  /** Sends the waiting events in one message, because a message costs more than an event. */
  public static EventOutput batched(StreamObserver<EventBatch> to) {
    return new EventOutput(
        to, BATCH_BYTES, events -> to.onNext(EventBatch.newBuilder().addAllEvents(events).build()));
  }

  StreamObserver<?> stream() {
    return stream;
  }

  /** Adds an event to the next message. Returns whether that message is full. */
  boolean add(Event event) {
    events.add(event);
    bytes += event.getSerializedSize();
    return bytes >= fullBytes;
  }

  boolean isEmpty() {
    return events.isEmpty();
  }

  /** Sends the next message, which must not be empty. */
  void flush() {
    send.accept(events);
    events.clear();
    bytes = 0;
  }
}
