// SPDX-License-Identifier: Apache-2.0
package sandstore.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Deadline;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.proto.Address;
import sandstore.proto.ChunkServiceGrpc;
import sandstore.proto.HeldFate;
import sandstore.proto.HoldRule;
import sandstore.proto.LinkRule;
import sandstore.proto.MetadataServiceGrpc;
import sandstore.proto.Operation;
import sandstore.proto.ProposeRequest;
import sandstore.proto.ProposeResponse;
import sandstore.proto.RpcHeld;
import sandstore.proto.WriteFrame;
import sandstore.proto.WriteHeader;
import sandstore.proto.WriteResult;
import sandstore.wire.chunk.ChunkSender;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.clock.NamedTimer;
import sandstore.wire.multiplex.MultiplexedChannel;
import sandstore.wire.server.GrpcServers;
import sandstore.wire.transport.CallDeadline;

/** Calls over a real connection while the clock is stopped or slow. */
@Tag("slow")
class ClockedCallsTest {
  private static final NodeId NODE = NodeId.of(1);
  private static final Duration SHORT = Duration.ofMillis(100);
  private static final Duration LONG = Duration.ofMinutes(1);

  private final ClusterClock clock = ClusterClock.inMemory();
  private final Token token = Token.random();
  private final LinkGate caller = new LinkGate(clock);
  private final LinkGate callee = new LinkGate(clock);
  private final List<HeldRpc> announced = new CopyOnWriteArrayList<>();
  private final List<Long> served = new CopyOnWriteArrayList<>();
  private final List<WriteFrame> frames = new CopyOnWriteArrayList<>();
  private final BlockingQueue<StreamObserver<ProposeResponse>> open = new LinkedBlockingQueue<>();
  private final CompletableFuture<Deadline> writeDeadline = new CompletableFuture<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final RpcTap tap =
      new RpcTap() {
        @Override
        public void held(HeldRpc held) {
          announced.add(held);
        }
      };
  private final Channels channels = new Channels(NodeId.CLIENT, token, caller, tap);
  private final Server server;
  private volatile boolean wasMultiplexed;

  ClockedCallsTest() throws IOException {
    var services = List.of(new Proposals().bindService(), new Chunks().bindService());
    Set<String> direct = Set.of(MetadataServiceGrpc.SERVICE_NAME);
    var at = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    server =
        GrpcServers.open(NODE, at, Tls.NONE, token, callee, tap, threads, direct)
            .addServices(services)
            .addService(
                GrpcServers.multiplexService(NODE, callee, tap, threads, direct, services, null)
                    .definition())
            .build()
            .start();
  }

  private final class Proposals extends MetadataServiceGrpc.MetadataServiceImplBase {
    @Override
    public void propose(ProposeRequest request, StreamObserver<ProposeResponse> to) {
      wasMultiplexed = CallDeadline.current() == null;
      served.add(request.getOperation().getSequence());
      open.add(to);
    }
  }

  private final class Chunks extends ChunkServiceGrpc.ChunkServiceImplBase {
    @Override
    public StreamObserver<WriteFrame> write(StreamObserver<WriteResult> to) {
      writeDeadline.complete(CallDeadline.current());
      return new StreamObserver<>() {
        @Override
        public void onNext(WriteFrame frame) {
          frames.add(frame);
        }

        @Override
        public void onError(Throwable cancelled) {}

        @Override
        public void onCompleted() {
          to.onNext(WriteResult.getDefaultInstance());
          to.onCompleted();
        }
      };
    }
  }

  @BeforeEach
  void openTheMultiplexedStream() throws Exception {
    var address = Address.newBuilder().setNode(NODE.name()).setHost("127.0.0.1");
    channels.follow(AddressBook.of(List.of(address.setPort(server.getPort()).build())));
    while (!wasMultiplexed) {
      Future<?> reply = call(0, LONG, false);
      answer();
      reply.get();
    }
    served.clear();
  }

  @AfterEach
  void close() {
    channels.close();
    server.shutdownNow();
    threads.shutdownNow();
    clock.close();
  }

  private Future<?> call(long sequence, Duration timeout, boolean ownStream) {
    return MetadataServiceGrpc.newFutureStub(channels.to(NODE))
        .withOption(MultiplexedChannel.OWN_STREAM, ownStream)
        .withDeadline(channels.deadlineAfter(timeout))
        .propose(
            ProposeRequest.newBuilder()
                .setOperation(Operation.newBuilder().setSequence(sequence))
                .build());
  }

  private void answer() throws InterruptedException {
    StreamObserver<ProposeResponse> to = open.take();
    to.onNext(ProposeResponse.getDefaultInstance());
    to.onCompleted();
  }

  private static void release(LinkGate gate, HeldFate fate) {
    await().until(() -> gate.holds().list().size() == 1);
    gate.holds().release(List.of(gate.holds().list().get(0).number()), fate);
  }

  private static Status.Code outcome(Future<?> reply) throws Exception {
    try {
      reply.get(1, TimeUnit.MINUTES);
      return Status.Code.OK;
    } catch (ExecutionException e) {
      return Status.fromThrowable(e).getCode();
    }
  }

  private static void assertKeepsWaiting(Future<?> reply) {
    await().during(SHORT.multipliedBy(2)).until(() -> !reply.isDone());
  }

  private static LinkRule.Builder toNode() {
    return LinkRule.newBuilder().setFrom("client").setTo(NODE.name());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCallDoesNotTimeOutWhileTheClockIsStopped(boolean ownStream) throws Exception {
    clock.stop();
    Future<?> reply = call(1, SHORT, ownStream);
    release(caller, HeldFate.DELIVERED);
    answer();
    assertKeepsWaiting(reply);
    release(callee, HeldFate.DELIVERED);
    assertThat(outcome(reply)).isEqualTo(Status.Code.OK);
    assertThat(clock.timers()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theReplyToAnEarlierCallWaits(boolean ownStream) throws Exception {
    Future<?> reply = call(1, LONG, ownStream);
    clock.stop();
    answer();
    assertThat(callee.holds().list()).hasSize(1);
    clock.run(1);
    assertThat(outcome(reply)).isEqualTo(Status.Code.OK);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDroppedRequestTimesOutAtItsListedTimer(boolean ownStream) throws Exception {
    clock.stop();
    Future<?> reply = call(1, SHORT, ownStream);
    release(caller, HeldFate.DROPPED);
    assertThat(clock.timers()).extracting(NamedTimer::detail).containsExactly("Propose");
    clock.runTo(clock.timers().get(0).dueNanos());
    assertThat(outcome(reply)).isEqualTo(Status.Code.DEADLINE_EXCEEDED);
    assertThat(served).isEmpty();
  }

  @Test
  void messagesLeaveInOrderAndBeforeNewOnes() {
    int count = MessageHolds.MAX_HELD + 100;
    clock.stop();
    for (int i = 0; i < count; i++) {
      if (i == count - 50) {
        assertThat(served).isEmpty();
        clock.run(1);
      }
      var unused = call(i, LONG, false);
    }
    await().until(() -> served.size() == count);
    assertThat(served).isSorted();
  }

  @Test
  void aMessageWaitsUntilNeitherARuleNorTheClockHoldsIt() throws Exception {
    clock.stop();
    Future<?> reply = call(1, LONG, false);
    caller
        .holds()
        .setRules(HoldRules.of(List.of(HoldRule.newBuilder().setKind("Propose").build())));
    clock.run(1);
    assertKeepsWaiting(reply);
    clock.stop();
    caller.holds().setRules(HoldRules.NONE);
    assertThat(caller.holds().list()).hasSize(1);
    clock.run(1);
    answer();
    assertThat(outcome(reply)).isEqualTo(Status.Code.OK);
  }

  @Test
  void inSlowMotionRequestAndReplyTravel() throws Exception {
    clock.run(0.2);
    Future<?> reply = call(1, LONG, false);
    answer();
    assertThat(outcome(reply)).isEqualTo(Status.Code.OK);
    assertThat(announced).extracting(HeldRpc::reply).containsExactly(false, true);
    RpcHeld request = announced.get(0).toProto();
    assertThat(request.getDueNanos())
        .isEqualTo(request.getSentNanos() + MessageTravel.MAX_TIME.toNanos())
        .isLessThanOrEqualTo(announced.get(1).toProto().getSentNanos());
  }

  @Test
  void aBlockingCallFailsWhenItsReceiverDies() throws Exception {
    clock.stop();
    Future<?> reply =
        threads.submit(() ->
            MetadataServiceGrpc.newBlockingStub(channels.to(NODE))
                .propose(ProposeRequest.getDefaultInstance()));
    await().until(() -> announced.size() == 1);
    channels.follow(AddressBook.EMPTY);
    assertThat(outcome(reply)).isNotEqualTo(Status.Code.OK);
    assertThat(caller.holds().list()).isEmpty();
  }

  @Test
  void deliveryByHandSkipsADelayButNotACut() {
    clock.stop();
    List<Future<?>> replies = new ArrayList<>(List.of(call(1, LONG, false)));
    caller.obey(LinkRules.of(List.of(toNode().setCut(true).build())));
    release(caller, HeldFate.DELIVERED);
    caller.obey(LinkRules.of(List.of(toNode().setDelayMillis(5000).build())));
    replies.add(call(2, LONG, false));
    release(caller, HeldFate.DELIVERED);
    await().until(() -> served.equals(List.of(2L)));
    assertThat(replies).noneMatch(Future::isDone);
  }

  @Test
  void aCommandOfTheLabPassesAndWaitsInClusterTime() throws Exception {
    clock.stop();
    Future<?> reply =
        MetadataServiceGrpc.newFutureStub(channels.control(NODE))
            .withDeadline(channels.deadlineAfter(SHORT))
            .propose(ProposeRequest.getDefaultInstance());
    assertKeepsWaiting(reply);
    answer();
    assertThat(outcome(reply)).isEqualTo(Status.Code.OK);
    assertThat(announced).isEmpty();
  }

  @Test
  void aChunkUnderWayPausesAsOneMessage() throws Exception {
    int count = 20;
    ChunkSender to = ChunkSender.open(channels, NODE, LONG);
    to.send(WriteHeader.newBuilder().setLength(count).build());
    await().until(() -> frames.size() == 1);
    clock.stop();
    long remaining = writeDeadline.get().timeRemaining(TimeUnit.NANOSECONDS);
    AtomicInteger sent = new AtomicInteger();
    Future<?> result =
        threads.submit(() -> {
          while (sent.get() < count && to.awaitReady(SHORT)) {
            to.send(sent.getAndIncrement(), ByteBuffer.allocate(1), 0, SHORT);
          }
          to.finish();
          return to.result(SHORT);
        });
    await().until(() -> announced.size() == 1);
    assertKeepsWaiting(result);
    assertThat(sent).hasValue(1);
    assertThat(frames).hasSize(1);
    assertThat(writeDeadline.get().timeRemaining(TimeUnit.NANOSECONDS)).isEqualTo(remaining);

    release(caller, HeldFate.DELIVERED);
    release(callee, HeldFate.DELIVERED);
    assertThat(outcome(result)).isEqualTo(Status.Code.OK);
    assertThat(frames).hasSize(1 + count);
    assertThat(announced).extracting(HeldRpc::reply).containsExactly(false, true);
  }
}
