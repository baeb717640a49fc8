package sandstore.lab.event;

import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.StreamObserver;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.proto.Event;
import sandstore.proto.EventBatch;
import sandstore.proto.ObserveServiceGrpc.ObserveServiceStub;
import sandstore.proto.PositionRequest;
import sandstore.proto.PositionResponse;
import sandstore.proto.SubscribeRequest;
import sandstore.wire.events.EventLogFile;

/**
 * Receives the events of one node process, from its first event on. If the stream breaks while the
 * process runs, it resumes after the last received event.
 */
public final class NodeSubscription {
  /** With this many events that are received but not yet folded, the next batch must wait. */
  private static final int WINDOW = 2048;

  private static final long PAUSE_MILLIS = 20;
  private static final Logger LOG = LoggerFactory.getLogger(NodeSubscription.class);

  private final ObserveServiceStub node;
  private final long incarnation;
  private final EventFeed feed;
  private final BooleanSupplier alive;
  private final ScheduledExecutorService timer;
  private final CompletableFuture<NodeSubscription> ended = new CompletableFuture<>();

  /** Futures that complete when the event with that sequence arrives. */
  private final ConcurrentNavigableMap<Long, CompletableFuture<Void>> awaited =
      new ConcurrentSkipListMap<>();

  private final Optional<LongSupplier> clockOffset;
  private volatile boolean dropped;
  private final AtomicLong lastNanos = new AtomicLong(Long.MIN_VALUE);
  private volatile long last;
  private volatile Status.Code lastFailure = Status.Code.OK;

  /**
   * @param alive whether the process still runs
   */
  public NodeSubscription(
      ObserveServiceStub node,
      long incarnation,
      EventFeed feed,
      BooleanSupplier alive,
      ScheduledExecutorService timer) {
    this(node, incarnation, feed, alive, timer, Optional.empty());
  }

  /**
   * A subscription to a node on another machine. It ends when its stream breaks, because only the
   * caller can find out whether the same process still runs. Other labs may look too, so it defers
   * no events.
   *
   * @param after the last event that the lab has; -1 begins with the present state
   * @param clockOffset how many nanoseconds the node's monotonic clock is ahead of this one
   */
  public static NodeSubscription remote(
      ObserveServiceStub node,
      long incarnation,
      long after,
      EventFeed feed,
      LongSupplier clockOffset,
      ScheduledExecutorService timer) {
    var subscription =
        new NodeSubscription(node, incarnation, feed, () -> false, timer, Optional.of(clockOffset));
    subscription.last = after;
    return subscription;
  }

  private NodeSubscription(
      ObserveServiceStub node,
      long incarnation,
      EventFeed feed,
      BooleanSupplier alive,
      ScheduledExecutorService timer,
      Optional<LongSupplier> clockOffset) {
    this.clockOffset = clockOffset;
    this.node = node;
    this.incarnation = incarnation;
    this.feed = feed;
    this.alive = alive;
    this.timer = timer;
  }

  /** The sequence of the newest received event. */
  public long last() {
    return last;
  }

  public long incarnation() {
    return incarnation;
  }

  /** Completes once the process is gone and nothing more can come. */
  public CompletableFuture<NodeSubscription> ended() {
    return ended;
  }

  /**
   * Asks the node for its latest sequence. Completes when all events up to it are submitted, or
   * when the node fails to answer within {@code atMost}.
   *
   * @param defer how long the node may defer its later idle events
   */
  public CompletableFuture<Void> caughtUp(Duration atMost, Duration defer) {
    CompletableFuture<Void> caughtUp = new CompletableFuture<>();
    try {
      ask(atMost, defer, caughtUp);
    } catch (RuntimeException e) {
      caughtUp.complete(null); // the node has no address now
    }
    return caughtUp;
  }

  private void ask(Duration atMost, Duration defer, CompletableFuture<Void> caughtUp) {
    node.withDeadlineAfter(atMost.toNanos(), TimeUnit.NANOSECONDS)
        .position(
            PositionRequest.newBuilder().setDeferMillis((int) defer.toMillis()).build(),
            new StreamObserver<PositionResponse>() {
              @Override
              public void onNext(PositionResponse position) {
                var unused = whenReceived(position).thenRun(() -> caughtUp.complete(null));
              }

              @Override
              public void onError(Throwable t) {
                caughtUp.complete(null);
              }

              @Override
              public void onCompleted() {}
            });
  }

  private CompletableFuture<Void> whenReceived(PositionResponse position) {
    if (position.getIncarnation() != incarnation) {
      return CompletableFuture.completedFuture(null);
    }
    long sequence = position.getSequence();
    CompletableFuture<Void> received =
        awaited.computeIfAbsent(sequence, s -> new CompletableFuture<>());
    if (sequence <= last) { // checked last, because the event may have just arrived
      received.complete(null);
    }
    return received;
  }

  public void open() {
    SubscribeRequest from =
        SubscribeRequest.newBuilder()
            .setIncarnation(last < 0 ? 0 : incarnation)
            .setAfterSequence(Math.max(0, last))
            .setDeferrable(clockOffset.isEmpty())
            .build();
    node.subscribeBatches(from, new Stream());
  }

  /**
   * Submits those of the logged events that follow the received ones. Ignores the stream from now
   * on.
   */
  public void finish(EventLogFile logged) {
    dropped = true;
    if (last < 0) {
      return;
    }
    try {
      logged.after(incarnation, last).forEach(event -> feed.submit(localized(event)));
    } catch (UncheckedIOException e) {
      LOG.warn("failed to read the last events of a node", e);
    }
  }

  /** Moves the time of an event to this machine's clock. A new offset does not turn time back. */
  private Event localized(Event event) {
    if (clockOffset.isEmpty()) {
      return event;
    }
    long nanos = event.getNanos() - clockOffset.get().getAsLong();
    return event.toBuilder().setNanos(lastNanos.accumulateAndGet(nanos, Math::max)).build();
  }

  private void retryOrEnd() {
    if (alive.getAsBoolean()) {
      var unused = timer.schedule(this::reopen, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    } else {
      ended.complete(this);
    }
  }

  private void reopen() {
    try {
      open();
    } catch (RuntimeException e) {
      retryOrEnd(); // the node has no address now
    }
  }

  private final class Stream implements ClientResponseObserver<SubscribeRequest, EventBatch> {
    private @Nullable ClientCallStreamObserver<SubscribeRequest> call;

    private final AtomicInteger unfolded = new AtomicInteger();

    @Override
    public void beforeStart(ClientCallStreamObserver<SubscribeRequest> started) {
      call = started;
      started.disableAutoRequestWithInitial(1);
    }

    @Override
    public void onNext(EventBatch batch) {
      ClientCallStreamObserver<SubscribeRequest> open = Objects.requireNonNull(call);
      if (dropped) {
        open.cancel("the process has ended", null);
        return;
      }
      int count = batch.getEventsCount();
      boolean full = unfolded.addAndGet(count) >= WINDOW;
      Runnable folded =
          () -> {
            unfolded.addAndGet(-count);
            if (full) {
              open.request(1);
            }
          };
      for (int i = 0; i < count; i++) {
        Event event = localized(batch.getEvents(i));
        feed.submit(event, i == count - 1 ? folded : () -> {});
        last = Math.max(last, event.getSequence());
      }
      if (!full) {
        open.request(1);
      }
      Map<Long, CompletableFuture<Void>> received = awaited.headMap(last, true);
      received.values().forEach(future -> future.complete(null));
      received.clear();
    }

    @Override
    public void onError(Throwable t) {
      Status status = Status.fromThrowable(t);
      if (status.getCode() != lastFailure) {
        lastFailure = status.getCode();
        LOG.info("an event stream has ended: {} {}", lastFailure, status.getDescription());
      }
      retryOrEnd();
    }

    @Override
    public void onCompleted() {
      retryOrEnd();
    }
  }
}
