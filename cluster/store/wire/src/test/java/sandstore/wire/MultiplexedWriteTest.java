// SPDX-License-Identifier: Apache-2.0
package sandstore.wire;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.Context;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sandstore.proto.Address;
import sandstore.proto.ChunkServiceGrpc;
import sandstore.proto.ConduitRequest;
import sandstore.proto.ConduitResponse;
import sandstore.proto.StatChunksRequest;
import sandstore.proto.StatChunksResponse;
import sandstore.proto.WriteFrame;
import sandstore.proto.WriteHeader;
import sandstore.proto.WriteResult;
import sandstore.wire.chunk.ChunkSender;
import sandstore.wire.server.DataConnectionListener;
import sandstore.wire.server.GrpcServers;
import sandstore.wire.transport.CallDeadline;
import sandstore.wire.transport.Headers;

/** A chunk with one announcement needs no gRPC stream of its own. */
@Tag("slow")
class MultiplexedWriteTest {
  private static final NodeId NODE = NodeId.of(1);
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final int FRAME = ChunkSender.DATA_CONNECTION_FRAME_BYTES;

  private final Token token = Token.random();
  private final ExecutorService handlers = Executors.newCachedThreadPool();
  private final Channels channels =
      new Channels(NodeId.CLIENT, token, new LinkGate(), RpcTap.SILENT);
  private final BlockingQueue<Arrived> arrived = new LinkedBlockingQueue<>();
  private final DataConnectionListener dataListener;
  private final Server server;
  private volatile boolean offersStreams = true;
  private volatile boolean statMultiplexed;

  /** A call after its half-close. The server reads no chunk bytes. */
  private record Arrived(
      List<WriteFrame> frames,
      boolean multiplexed,
      long secondsLeft,
      ServerCallStreamObserver<WriteResult> caller) {}

  MultiplexedWriteTest() throws Exception {
    dataListener = DataConnectionListener.open(NODE, token);
    LinkGate gate = new LinkGate();
    var chunks = new Chunks().bindService();
    var multiplexed =
        GrpcServers.multiplexService(
            NODE, gate, RpcTap.SILENT, handlers, Set.of(), List.of(chunks), dataListener);
    var at = new InetSocketAddress("127.0.0.1", 0);
    server =
        GrpcServers.open(NODE, at, Tls.NONE, token, gate, RpcTap.SILENT, handlers, Set.of())
            .addService(chunks)
            .addService(ServerInterceptors.intercept(multiplexed.definition(), new Offers()))
            .build()
            .start();
  }

  /** Can make the server look like one that multiplexes only calls with one request. */
  private final class Offers implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
      var withoutOffer =
          new SimpleForwardingServerCall<>(call) {
            @Override
            public void sendHeaders(Metadata offers) {
              offers.discardAll(Headers.STREAMS);
              super.sendHeaders(offers);
            }
          };
      return next.startCall(offersStreams ? call : withoutOffer, headers);
    }
  }

  private final class Chunks extends ChunkServiceGrpc.ChunkServiceImplBase {
    @Override
    public void stat(StatChunksRequest request, StreamObserver<StatChunksResponse> to) {
      statMultiplexed = Context.current().getDeadline() == null;
      to.onNext(StatChunksResponse.getDefaultInstance());
      to.onCompleted();
    }

    @Override
    public void conduit(ConduitRequest request, StreamObserver<ConduitResponse> to) {
      to.onNext(dataListener.offer());
      to.onCompleted();
    }

    @Override
    public StreamObserver<WriteFrame> write(StreamObserver<WriteResult> to) {
      List<WriteFrame> frames = new ArrayList<>();
      return new StreamObserver<>() {
        @Override
        public void onNext(WriteFrame frame) {
          frames.add(frame);
        }

        @Override
        public void onError(Throwable cancelled) {}

        @Override
        public void onCompleted() {
          boolean multiplexed = Context.current().getDeadline() == null;
          long left = requireNonNull(CallDeadline.current()).timeRemaining(TimeUnit.SECONDS);
          arrived.add(
              new Arrived(frames, multiplexed, left, (ServerCallStreamObserver<WriteResult>) to));
        }
      };
    }
  }

  /** The first calls open the shared stream and a data connection. */
  @BeforeEach
  void connect() {
    channels.follow(addresses());
    await()
        .atMost(LIMIT)
        .until(() -> {
          ChunkSender to = open(0);
          to.finish();
          boolean multiplexed = next().multiplexed();
          to.cancel("only a probe");
          return multiplexed;
        });
  }

  private AddressBook addresses() {
    var address = Address.newBuilder().setNode(NODE.name()).setHost("127.0.0.1");
    return AddressBook.of(List.of(address.setPort(server.getPort()).build()));
  }

  @AfterEach
  void close() {
    channels.close();
    server.shutdownNow();
    dataListener.close();
    handlers.shutdownNow();
  }

  private ChunkSender open(long length) {
    await().atMost(LIMIT).until(() -> channels.conduit(NODE), c -> c != null).release(true);
    ChunkSender to = ChunkSender.open(channels, NODE, LIMIT);
    to.send(WriteHeader.newBuilder().setLength(length).build());
    return to;
  }

  private Arrived next() throws InterruptedException {
    return requireNonNull(arrived.poll(LIMIT.toSeconds(), TimeUnit.SECONDS), "no call has ended");
  }

  @Test
  void theWholeCallArrivesBeforeItsBytesAndWithItsDeadline() throws Exception {
    ChunkSender to = open(2L * FRAME);
    to.announce(0, 2 * FRAME, List.of(1, 2));

    Arrived call = next();

    assertThat(call.multiplexed()).isTrue();
    assertThat(call.frames()).hasSize(2);
    assertThat(call.frames().get(0).getHeader().getLength()).isEqualTo(2L * FRAME);
    assertThat(call.frames().get(1).getData().getPartCrc32CList()).containsExactly(1, 2);
    assertThat(call.secondsLeft()).isBetween(0L, LIMIT.toSeconds());
    call.caller().onNext(WriteResult.newBuilder().setCrc32C(7).build());
    call.caller().onCompleted();
    assertThat(to.result(LIMIT).getCrc32C()).isEqualTo(7);
  }

  @Test
  void aSmallChunkTravelsInsideItsCall() throws Exception {
    ChunkSender to = ChunkSender.openSmall(channels, NODE, LIMIT);
    to.send(WriteHeader.newBuilder().setLength(5).build());
    to.send(0, ByteBuffer.allocate(5), 0, LIMIT);
    to.finish();

    Arrived call = next();

    assertThat(call.multiplexed()).isTrue();
    assertThat(call.frames()).hasSize(2);
    assertThat(call.frames().get(0).getHeader().getConduit()).isZero();
    assertThat(call.frames().get(1).getData().getData().size()).isEqualTo(5);
  }

  @Test
  void theServerSeesThatTheCallerHasGivenUp() throws Exception {
    ChunkSender to = open(5);
    to.send(0, ByteBuffer.allocate(5), 0, LIMIT);
    Arrived call = next();
    assertThat(call.multiplexed()).isTrue();

    to.cancel("given up");

    await().atMost(LIMIT).until(call.caller()::isCancelled);
  }

  @Test
  void severalAnnouncementsUseAStreamOfTheirOwn() throws Exception {
    ChunkSender to = open(10);
    to.send(0, ByteBuffer.allocate(5), 0, LIMIT);
    to.send(5, ByteBuffer.allocate(5), 0, LIMIT);

    Arrived call = next();

    assertThat(call.multiplexed()).isFalse();
    assertThat(call.frames()).hasSize(3);
  }

  @Test
  void aServerWithoutTheOfferGetsAStreamOfItsOwn() throws Exception {
    offersStreams = false;
    try (Channels fresh = new Channels(NodeId.CLIENT, token, new LinkGate(), RpcTap.SILENT)) {
      fresh.follow(addresses());
      var stub = ChunkServiceGrpc.newBlockingStub(fresh.to(NODE)).withDeadlineAfter(LIMIT);
      await()
          .atMost(LIMIT)
          .until(() -> stub.stat(StatChunksRequest.getDefaultInstance()), done -> statMultiplexed);
      await().atMost(LIMIT).until(() -> fresh.conduit(NODE), c -> c != null).release(true);
      ChunkSender to = ChunkSender.open(fresh, NODE, LIMIT);
      to.send(WriteHeader.newBuilder().setLength(5).build());
      to.send(0, ByteBuffer.allocate(5), 0, LIMIT);
      Arrived call = next();
      assertThat(call.multiplexed()).isFalse();
      assertThat(call.frames()).hasSize(2);
      assertThat(call.frames().get(1).getData().getLength()).isEqualTo(5);
    }
  }

  @Test
  void aNodeThatLosesItsAddressBeforeTheFirstBytesGetsNothing() {
    ChunkSender to = open(5);
    channels.follow(AddressBook.EMPTY);

    to.send(0, ByteBuffer.allocate(5), 0, LIMIT);
    to.finish();

    assertThatThrownBy(() -> to.result(LIMIT))
        .isInstanceOf(DefiniteFailure.class)
        .hasMessageContaining("node1 is not up");
  }
}
