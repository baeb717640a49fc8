package sandstore.wire.multiplex;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import sandstore.proto.TrunkReply;
import sandstore.proto.TrunkRequest;
import sandstore.wire.clock.ClockScheduler;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.data.DataConnection;
import sandstore.wire.transport.EventLoops;
import sandstore.wire.transport.ExpiryCheck;
import sandstore.wire.transport.Headers;

/** The caller's end of a multiplexed stream, with the calls that wait for a reply. */
final class MultiplexedStream extends ClientCall.Listener<TrunkReply> {

  private static final Status LOST = Status.UNAVAILABLE.withDescription("the connection was lost");

  private final ClientCall<TrunkRequest, TrunkReply> stream;
  private final ClusterClock clock;
  private final ExpiryCheck expiry;
  private final BiConsumer<MultiplexedStream, Status> closeListener;
  private final Map<Long, MultiplexedCall<?, ?>> waiting = new ConcurrentHashMap<>();
  private final MessageBatcher<TrunkRequest> requests =
      new MessageBatcher<>(EventLoops.SHARED, this::write);
  private final AtomicLong numbers = new AtomicLong();

  private final LazyConnector connector;

  /** Carries the messages instead of the stream, once it is set. */
  private volatile @Nullable MessageSocket<TrunkReply> socket;

  private volatile boolean accepted;
  private volatile boolean acceptsStreams;
  private volatile boolean closed;

  /**
   * @param connections may block; returns null if no data connection is available
   * @param closeListener called once, with the final status of the stream
   */
  MultiplexedStream(
      ClientCall<TrunkRequest, TrunkReply> stream,
      ClockScheduler timer,
      Supplier<@Nullable DataConnection> connections,
      BiConsumer<MultiplexedStream, Status> closeListener) {
    this.stream = stream;
    this.clock = timer.clock();
    this.expiry = new ExpiryCheck(timer, this::expireCalls);
    this.closeListener = closeListener;
    this.connector = new LazyConnector(connections, this::moveTo);
  }

  void open(Metadata headers) {
    stream.start(this, MessageBatcher.offer(headers));
    stream.request(Integer.MAX_VALUE); // each reply has a caller that waits for it
  }

  /** Whether the peer has accepted the stream, and the stream has not ended. */
  boolean isOpen() {
    return accepted && !closed;
  }

  /** Whether the peer accepts calls with several requests. */
  boolean acceptsStreams() {
    return acceptsStreams;
  }

  /** Returns a new call number, unique on this stream. */
  long number() {
    long number = numbers.incrementAndGet();
    connector.onCall(number);
    return number;
  }

  /** Sends the last message on the stream itself. The peer reads the socket only after it. */
  private void moveTo(DataConnection connection) {
    synchronized (stream) {
      if (closed) {
        connection.close();
        return;
      }
      stream.sendMessage(TrunkRequest.newBuilder().setDataConnection(connection.id()).build());
      var moved =
          new MessageSocket<>(
              connection.detach(), TrunkReply.parser(), this::onMessage, this::cancel);
      socket = moved;
      moved.start();
    }
  }

  private void cancel() {
    synchronized (stream) {
      closed = true;
      stream.cancel("the data connection was lost", null);
    }
  }

  /** Registers a call, so that its deadline or the end of the stream ends it. */
  void register(MultiplexedCall<?, ?> call) {
    waiting.put(call.number(), call);
    expiry.runAt(call.due());
    if (closed && unregister(call)) {
      call.end(LOST);
    }
  }

  /** Returns false if the call was no longer registered. */
  boolean unregister(MultiplexedCall<?, ?> call) {
    return waiting.remove(call.number(), call);
  }

  /** Whether the send buffer has room. */
  boolean isReady() {
    MessageSocket<?> moved = socket;
    return moved == null ? stream.isReady() : moved.backlogBytes() < MultiplexedChannel.MAX_BYTES;
  }

  /** False if it was not sent and never will be. */
  boolean send(TrunkRequest request) {
    if (closed) {
      return false;
    }
    MessageSocket<?> moved = socket;
    if (moved != null && moved.prefersDirectSend(waiting.size())) {
      requests.addAndFlush(request);
    } else {
      requests.add(request);
    }
    return true;
  }

  private void write(TrunkRequest first, List<TrunkRequest> more) {
    TrunkRequest message = more.isEmpty() ? first : first.toBuilder().addAllMore(more).build();
    synchronized (stream) { // sendMessage is not thread-safe
      if (closed) {
        return;
      }
      MessageSocket<?> moved = socket;
      if (moved == null) {
        stream.sendMessage(message);
      } else {
        moved.send(message);
      }
    }
  }

  ClusterClock clock() {
    return clock;
  }

  private long expireCalls(long now) {
    long first = ExpiryCheck.NEVER;
    for (MultiplexedCall<?, ?> call : waiting.values()) {
      if (call.due() <= now) {
        call.abort(Status.DEADLINE_EXCEEDED.withDescription("no answer in time"));
      } else {
        first = Math.min(first, call.due());
      }
    }
    return first;
  }

  @Override
  public void onHeaders(Metadata headers) {
    requests.negotiate(headers);
    if (headers.containsKey(Headers.SOCKETS)) {
      connector.allow();
    }
    acceptsStreams = headers.containsKey(Headers.STREAMS);
    accepted = true;
  }

  @Override
  public void onMessage(TrunkReply reply) {
    dispatch(reply);
    for (TrunkReply later : reply.getMoreList()) {
      dispatch(later);
    }
  }

  private void dispatch(TrunkReply reply) {
    MultiplexedCall<?, ?> call = waiting.remove(reply.getCall());
    if (call != null) {
      call.onReply(reply);
    }
  }

  @Override
  public void onClose(Status status, Metadata trailers) {
    synchronized (stream) {
      closed = true;
    }
    closeListener.accept(this, status);
    MessageSocket<?> moved = socket;
    if (moved == null) {
      endCalls();
    } else {
      moved.close(this::endCalls); // the last replies may still be in the socket
    }
  }

  private void endCalls() {
    for (MultiplexedCall<?, ?> call : waiting.values()) {
      if (unregister(call)) {
        call.end(LOST);
      }
    }
  }
}
