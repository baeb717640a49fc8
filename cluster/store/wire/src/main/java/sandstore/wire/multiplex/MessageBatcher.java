package sandstore.wire.multiplex;

import com.google.protobuf.MessageLite;
import io.grpc.Metadata;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import sandstore.wire.transport.Headers;

/**
 * Joins the messages that arrive before the network thread gets its turn. gRPC queues each message
 * for that thread anyway, so no message waits longer. Keeps their order. Thread-safe.
 */
final class MessageBatcher<T extends MessageLite> {
  /** A larger message travels alone. */
  static final int MAX_BYTES = 32 << 10;

  private final Executor network;
  private final BiConsumer<T, List<T>> sender;
  private final Runnable flush = this::flush;
  private final List<T> waiting = new ArrayList<>();
  private int bytes;
  private boolean enabled;

  /**
   * @param sender sends a first message with the later ones
   */
  MessageBatcher(Executor network, BiConsumer<T, List<T>> sender) {
    this.network = network;
    this.sender = sender;
  }

  /** Starts to join messages if the headers of the other end allow it. */
  synchronized void negotiate(Metadata headers) {
    enabled = headers.containsKey(Headers.BATCHES);
  }

  /** Adds to the headers that this end accepts joined messages. */
  static Metadata offer(Metadata headers) {
    headers.put(Headers.BATCHES, "1");
    return headers;
  }

  void add(T message) {
    boolean first;
    synchronized (this) {
      if (bytes + message.getSerializedSize() > MAX_BYTES) {
        flush();
      }
      waiting.add(message);
      bytes += message.getSerializedSize();
      if (!enabled || bytes > MAX_BYTES) {
        flush();
      }
      first = waiting.size() == 1;
    }
    if (first) {
      network.execute(flush);
    }
  }

  /** Sends the message now, together with those that wait. */
  synchronized void addAndFlush(T message) {
    if (bytes + message.getSerializedSize() > MAX_BYTES || !enabled) {
      flush();
    }
    waiting.add(message);
    flush();
  }

  synchronized void flush() {
    if (!waiting.isEmpty()) {
      List<T> batch = List.copyOf(waiting);
      waiting.clear();
      bytes = 0;
      sender.accept(batch.get(0), batch.subList(1, batch.size()));
    }
  }
}
