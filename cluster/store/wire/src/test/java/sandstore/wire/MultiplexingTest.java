package sandstore.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.StringValue;
import io.grpc.CallOptions;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.proto.Address;
import sandstore.proto.ChunkServiceGrpc;
import sandstore.proto.ConduitRequest;
import sandstore.proto.ConduitResponse;
import sandstore.proto.Failure;
import sandstore.proto.LinkRule;
import sandstore.proto.TrunkServiceGrpc;
import sandstore.wire.error.Failures;
import sandstore.wire.multiplex.Echo;
import sandstore.wire.multiplex.MultiplexService;
import sandstore.wire.multiplex.MultiplexedChannel;
import sandstore.wire.server.CallerId;
import sandstore.wire.server.DataConnectionListener;
import sandstore.wire.server.GrpcServers;

/**
 * Ordinary and multiplexed calls over a real connection, with both ends in one process. Each test
 * runs on the gRPC stream, and on a data connection.
 */
@ParameterizedClass(name = "on a data connection: {0}")
@ValueSource(booleans = {false, true})
@Tag("slow")
class MultiplexingTest {
  private static final NodeId NODE = NodeId.of(1);
  private static final String SHARED_STREAM = TrunkServiceGrpc.getCarryMethod().getFullMethodName();
  private static final long PATIENCE_SECONDS = 20;

  /** For calls that get no reply. */
  private static final long SHORT_MILLIS = 300;

  private final Token token = Token.random();
  private final LinkGate caller = new LinkGate();
  private final ExecutorService handlers = Executors.newCachedThreadPool();
  private final Channels channels = new Channels(NodeId.CLIENT, token, caller, RpcTap.SILENT);

  /** Full names of the calls for which a stream of HTTP/2 was opened. */
  private final Queue<String> streams = new ConcurrentLinkedQueue<>();

  private final BlockingQueue<StreamObserver<StringValue>> silent = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> abandoned = new LinkedBlockingQueue<>();
  private @Nullable MultiplexService multiplexService;
  private @Nullable Server server;

  /** The requests that gRPC itself has carried. */
  private final AtomicLong grpcMessages = new AtomicLong();

  private final @Nullable DataConnectionListener dataListener;

  MultiplexingTest(boolean sockets) throws Exception {
    dataListener = sockets ? DataConnectionListener.open(NODE, token) : null;
  }

  private final class DataPort extends ChunkServiceGrpc.ChunkServiceImplBase {
    @Override
    public void conduit(ConduitRequest request, StreamObserver<ConduitResponse> to) {
      to.onNext(
          ConduitResponse.newBuilder()
              .setPort(dataListener == null ? 0 : dataListener.offer().getPort())
              .build());
      to.onCompleted();
    }
  }

  private final class CallCounter implements ServerInterceptor {
    @Override
    public <A, B> ServerCall.Listener<A> interceptCall(
        ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
      streams.add(call.getMethodDescriptor().getFullMethodName());
      return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
        @Override
        public void onMessage(A message) {
          grpcMessages.incrementAndGet();
          super.onMessage(message);
        }
      };
    }
  }

  /** Echoes the request, unless it names another behaviour. */
  private void say(StringValue request, StreamObserver<StringValue> to) {
    switch (request.getValue()) {
      case "fail" -> to.onError(Failures.toStatus(failure()));
      case "break" -> throw new IllegalStateException("a defect");
      case "silence" -> {
        ((ServerCallStreamObserver<StringValue>) to)
            .setOnCancelHandler(() -> abandoned.add("by " + CallerId.current()));
        silent.add(to);
      }
      case "fill" -> answer(to, "x".repeat(Channels.MAX_MESSAGE_BYTES));
      default -> answer(to, request.getValue() + " to " + CallerId.current());
    }
  }

  private static DefiniteFailure failure() {
    return new DefiniteFailure(Failure.Code.NO_LEADER, "no leader");
  }

  private static void answer(StreamObserver<StringValue> to, String text) {
    to.onNext(StringValue.of(text));
    to.onCompleted();
  }

  private void serve(boolean multiplexes, boolean nonBlocking) throws Exception {
    ServerServiceDefinition echo =
        ServerServiceDefinition.builder(Echo.SERVICE)
            .addMethod(Echo.SAY, ServerCalls.asyncUnaryCall(this::say))
            .build();
    LinkGate callee = new LinkGate();
    Set<String> direct = nonBlocking ? Set.of(Echo.SERVICE) : Set.of();
    NettyServerBuilder builder =
        GrpcServers.open(
                NODE,
                new java.net.InetSocketAddress("127.0.0.1", 0),
                Tls.NONE,
                token,
                callee,
                RpcTap.SILENT,
                handlers,
                direct)
            .addService(echo)
            .addService(new DataPort())
            .intercept(new CallCounter());
    if (multiplexes) {
      MultiplexService taken =
          GrpcServers.multiplexService(
              NODE, callee, RpcTap.SILENT, handlers, direct, List.of(echo), dataListener);
      builder.addService(taken.definition());
      multiplexService = taken;
    }
    Server started = builder.build().start();
    server = started;
    channels.follow(
        AddressBook.of(
            List.of(
                Address.newBuilder()
                    .setNode(NODE.name())
                    .setHost("127.0.0.1")
                    .setPort(started.getPort())
                    .build())));
  }

  private Server server() {
    Server started = server;
    assertThat(started).isNotNull();
    return started;
  }

  @AfterEach
  void close() {
    channels.close();
    if (server != null) {
      server.shutdownNow();
    }
    if (dataListener != null) {
      dataListener.close();
    }
    handlers.shutdownNow();
  }

  private ListenableFuture<StringValue> ask(String text, long millis) {
    return ClientCalls.futureUnaryCall(
        channels
            .to(NODE)
            .newCall(
                Echo.SAY, CallOptions.DEFAULT.withDeadlineAfter(millis, TimeUnit.MILLISECONDS)),
        StringValue.of(text));
  }

  private String answer(String text) throws Exception {
    return ask(text, TimeUnit.SECONDS.toMillis(PATIENCE_SECONDS)).get().getValue();
  }

  private Status refusal(ListenableFuture<StringValue> call) {
    return Status.fromThrowable(error(call));
  }

  private Throwable error(ListenableFuture<StringValue> call) {
    try {
      return new AssertionError("answered: " + call.get(PATIENCE_SECONDS, TimeUnit.SECONDS));
    } catch (ExecutionException e) {
      return e.getCause();
    } catch (InterruptedException | java.util.concurrent.TimeoutException e) {
      return e;
    }
  }

  private long alone() {
    return streams.stream().filter(Echo.SAY.getFullMethodName()::equals).count();
  }

  /** Calls until one opens no stream of its own, and uses the data connection if there is one. */
  private void openSharedStream() throws Exception {
    long before;
    long messages;
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    do {
      before = alone();
      messages = grpcMessages.get();
      answer("hello");
      assertThat(System.nanoTime()).as("within %s s", PATIENCE_SECONDS).isLessThan(end);
    } while (alone() > before || (dataListener != null && grpcMessages.get() > messages));
  }

  @Test
  void smallCallsShareOneStreamOnceItIsOpen() throws Exception {
    serve(true, true);
    openSharedStream();
    long before = alone();
    List<ListenableFuture<StringValue>> calls = new ArrayList<>();
    for (int i = 0; i < 1000; i++) {
      calls.add(ask("call " + i, TimeUnit.SECONDS.toMillis(PATIENCE_SECONDS)));
    }
    for (int i = 0; i < 1000; i++) {
      assertThat(calls.get(i).get().getValue()).isEqualTo("call " + i + " to client");
    }
    assertThat(alone()).isEqualTo(before);
    assertThat(streams).filteredOn(SHARED_STREAM::equals).hasSize(1);
  }

  @Test
  void handlersMayBlockWithoutHoldingUpTheOthers() throws Exception {
    serve(true, false);
    openSharedStream();
    ListenableFuture<StringValue> slow = ask("silence", 20_000);
    StreamObserver<StringValue> late = silent.take();
    assertThat(answer("hello")).isEqualTo("hello to client");
    answer(late, "at last");
    assertThat(slow.get().getValue()).isEqualTo("at last");
  }

  @Test
  void aBlockingCallerIsWokenInItsOwnThread() throws Exception {
    serve(true, true);
    openSharedStream();
    long before = alone();
    assertThat(
            ClientCalls.blockingUnaryCall(
                    channels.to(NODE), Echo.SAY, CallOptions.DEFAULT, StringValue.of("hello"))
                .getValue())
        .isEqualTo("hello to client");
    assertThat(alone()).isEqualTo(before);
  }

  @Test
  void failuresAreTheSameOnBoth() throws Exception {
    serve(true, true);
    StoreException first = Failures.fromStatus(error(ask("fail", 20_000)), true);
    Status broken = refusal(ask("break", 20_000));
    openSharedStream();
    long before = alone();
    assertThat(Failures.fromStatus(error(ask("fail", 20_000)), true).failure())
        .isEqualTo(first.failure())
        .isEqualTo(failure().failure());
    assertThat(refusal(ask("break", 20_000)).getCode()).isEqualTo(broken.getCode());
    assertThat(refusal(ask("fill", 20_000)).getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
    assertThat(answer("hello")).isEqualTo("hello to client");
    assertThat(alone()).isEqualTo(before);
  }

  @Test
  void aCancellationReachesTheServer() throws Exception {
    serve(true, true);
    openSharedStream();
    assertThat(refusal(ask("silence", SHORT_MILLIS)).getCode())
        .isEqualTo(Status.Code.DEADLINE_EXCEEDED);
    assertThat(abandoned.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).isEqualTo("by client");
    ListenableFuture<StringValue> unwanted = ask("silence", 60_000);
    silent.take();
    silent.take();
    unwanted.cancel(true);
    assertThat(abandoned.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).isEqualTo("by client");
    assertThat(answer("hello")).isEqualTo("hello to client");
  }

  @Test
  void linkRulesHoldForEachCall() throws Exception {
    serve(true, true);
    openSharedStream();
    caller.obey(
        LinkRules.of(
            List.of(LinkRule.newBuilder().setFrom("client").setTo("node1").setCut(true).build())));
    assertThat(refusal(ask("hello", SHORT_MILLIS)).getCode())
        .isEqualTo(Status.Code.DEADLINE_EXCEEDED);
    caller.obey(LinkRules.NONE);
    assertThat(answer("hello")).isEqualTo("hello to client");
    assertThat(streams).filteredOn(SHARED_STREAM::equals).hasSize(1);
  }

  @Test
  void aLargeRequestUsesItsOwnStream() throws Exception {
    serve(true, true);
    openSharedStream();
    long before = alone();
    String large = "x".repeat(MultiplexedChannel.MAX_BYTES);
    assertThat(answer(large)).isEqualTo(large + " to client");
    assertThat(alone()).isEqualTo(before + 1);
  }

  @Test
  void manyLongRequestsAndRepliesArriveWhole() throws Exception {
    serve(true, false);
    openSharedStream();
    String text = "x".repeat(MultiplexedChannel.MAX_BYTES / 2);

    List<ListenableFuture<StringValue>> calls = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      calls.add(ask(text + i, TimeUnit.SECONDS.toMillis(PATIENCE_SECONDS)));
    }

    for (int i = 0; i < 100; i++) {
      assertThat(calls.get(i).get().getValue()).isEqualTo(text + i + " to client");
    }
  }

  @Test
  void aCallerThatEndsCancelsItsCalls() throws Exception {
    serve(true, true);
    openSharedStream();
    ListenableFuture<StringValue> call = ask("silence", 60_000);
    silent.take();

    channels.close();

    assertThat(refusal(call).getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(abandoned.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).isEqualTo("by client");
  }

  @Test
  void aClosedDataPortLeavesTheCallsOnTheStream() throws Exception {
    serve(true, true);
    if (dataListener != null) {
      dataListener.close();
    }

    for (int i = 0; i < 200; i++) {
      assertThat(answer("hello")).isEqualTo("hello to client");
    }

    assertThat(grpcMessages.get()).isGreaterThanOrEqualTo(200);
    assertThat(streams).filteredOn(SHARED_STREAM::equals).hasSize(1);
  }

  @Test
  void aPeerWithoutMultiplexingGetsOrdinaryCalls() throws Exception {
    serve(false, true);
    for (int i = 0; i < 100; i++) {
      assertThat(answer("hello")).isEqualTo("hello to client");
    }
    assertThat(alone()).isEqualTo(100);
  }

  @Test
  void callsFailWhenTheirStreamBreaks() throws Exception {
    serve(true, true);
    openSharedStream();
    ListenableFuture<StringValue> call = ask("silence", 60_000);
    silent.take();
    server().shutdownNow();
    assertThat(refusal(call).getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(abandoned.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).isEqualTo("by client");
  }

  @Test
  void aServerThatEndsAnswersWhatItHasBegun() throws Exception {
    serve(true, true);
    openSharedStream();
    ListenableFuture<StringValue> call = ask("silence", 60_000);
    StreamObserver<StringValue> late = silent.take();
    multiplexService.close();
    server().shutdown();
    answer(late, "the last word");
    assertThat(call.get().getValue()).isEqualTo("the last word");
    assertThat(server().awaitTermination(PATIENCE_SECONDS, TimeUnit.SECONDS)).isTrue();
  }
}
