package sandstore.lab.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sandstore.lab.view.ClusterView;
import sandstore.proto.EventBatch;
import sandstore.proto.ObserveServiceGrpc;
import sandstore.proto.PositionRequest;
import sandstore.proto.PositionResponse;
import sandstore.proto.SubscribeRequest;

/** A command waits for the events that it caused. */
final class NodeSubscriptionTest {
  private static final Duration LONG = Duration.ofSeconds(60);

  private final CompletableFuture<StreamObserver<EventBatch>> reader = new CompletableFuture<>();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final EventFeed feed =
      new EventFeed(ClusterView.EMPTY, (view, event) -> view, new ViewListeners());
  private volatile long incarnation = 1;
  private volatile long position = 3;
  private final CountDownLatch answered = new CountDownLatch(1);
  private Server server;
  private ManagedChannel channel;
  private NodeSubscription nodeSubscription;

  /** A node whose events come from the test. */
  private final class Node extends ObserveServiceGrpc.ObserveServiceImplBase {
    @Override
    public void subscribeBatches(SubscribeRequest request, StreamObserver<EventBatch> to) {
      reader.complete(to);
    }

    @Override
    public void position(PositionRequest request, StreamObserver<PositionResponse> to) {
      to.onNext(
          PositionResponse.newBuilder().setIncarnation(incarnation).setSequence(position).build());
      to.onCompleted();
      answered.countDown();
    }
  }

  @BeforeEach
  void open() throws Exception {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress(loopback, 0))
            .addService(new Node())
            .build()
            .start();
    channel =
        NettyChannelBuilder.forAddress(new InetSocketAddress(loopback, server.getPort()))
            .usePlaintext()
            .build();
    nodeSubscription =
        new NodeSubscription(ObserveServiceGrpc.newStub(channel), 1, feed, () -> false, timer);
    nodeSubscription.open();
  }

  @AfterEach
  void close() throws Exception {
    channel.shutdownNow();
    server.shutdownNow();
    timer.shutdownNow();
    feed.finish();
  }

  private void tell(long sequence) throws Exception {
    tell(sequence, sequence);
  }

  private void tell(long first, long last) throws Exception {
    EventBatch.Builder batch = EventBatch.newBuilder();
    LongStream.rangeClosed(first, last).forEach(n -> batch.addEventsBuilder().setSequence(n));
    reader.get(60, TimeUnit.SECONDS).onNext(batch.build());
  }

  @Test
  void continuesAfterBatchesThatFillTheWindow() throws Exception {
    tell(1, 5_000);
    tell(5_001, 10_000);
    tell(10_001);
    position = 10_001;
    nodeSubscription.caughtUp(LONG, Duration.ZERO).get(60, TimeUnit.SECONDS);
    feed.settle(LONG);
    assertThat(feed.log().last()).isEqualTo(10_001);
  }

  @Test
  void waitsForTheEventsThatTheNodeHasReported() throws Exception {
    CompletableFuture<Void> heard = nodeSubscription.caughtUp(LONG, Duration.ZERO);
    tell(1);
    tell(2);
    assertThat(answered.await(60, TimeUnit.SECONDS)).isTrue();
    position = 2;
    nodeSubscription.caughtUp(LONG, Duration.ZERO).get(60, TimeUnit.SECONDS);
    assertThat(heard).isNotDone();
    tell(3);
    heard.get(60, TimeUnit.SECONDS);
    feed.settle(LONG);
    assertThat(feed.log().after(0, 10))
        .extracting(e -> e.event().getSequence())
        .isEqualTo(List.of(1L, 2L, 3L));
  }

  @Test
  void doesNotWaitForASilentOrRestartedNode() throws Exception {
    incarnation = 2;
    nodeSubscription.caughtUp(LONG, Duration.ZERO).get(60, TimeUnit.SECONDS);
    server.shutdownNow().awaitTermination();
    nodeSubscription.caughtUp(LONG, Duration.ZERO).get(60, TimeUnit.SECONDS);
  }
}
