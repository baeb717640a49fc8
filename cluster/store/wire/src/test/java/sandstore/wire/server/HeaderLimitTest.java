package sandstore.wire.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import io.grpc.CallOptions;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.proto.Address;
import sandstore.proto.Failure;
import sandstore.wire.AddressBook;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.LinkGate;
import sandstore.wire.NodeId;
import sandstore.wire.RpcTap;
import sandstore.wire.Token;
import sandstore.wire.error.Failures;

/** Long texts in failures, and the connection on which they travel. */
class HeaderLimitTest {
  private static final NodeId NODE = NodeId.of(1);
  private static final MethodDescriptor<StringValue, StringValue> FAIL =
      method("Fail", MethodType.UNARY);
  private static final MethodDescriptor<StringValue, StringValue> FOLLOW =
      method("Follow", MethodType.SERVER_STREAMING);
  private static final List<String> CHARACTERS = List.of("a", "%", "\n", "é", "日", "😀", "\ud800");

  private final Token token = Token.random();
  private final ExecutorService handlers = Executors.newCachedThreadPool();
  private final BlockingQueue<StreamObserver<StringValue>> followers = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> callers = new LinkedBlockingQueue<>();
  private volatile StatusRuntimeException failure = Status.INTERNAL.asRuntimeException();
  private Server server;
  private Channels channels;

  private static MethodDescriptor<StringValue, StringValue> method(String name, MethodType type) {
    return MethodDescriptor.<StringValue, StringValue>newBuilder()
        .setType(type)
        .setFullMethodName(MethodDescriptor.generateFullMethodName("test.Long", name))
        .setRequestMarshaller(ProtoUtils.marshaller(StringValue.getDefaultInstance()))
        .setResponseMarshaller(ProtoUtils.marshaller(StringValue.getDefaultInstance()))
        .build();
  }

  @BeforeEach
  void open() throws Exception {
    server =
        GrpcServers.open(NODE, 0, token, new LinkGate(), RpcTap.SILENT, handlers)
            .addService(
                ServerServiceDefinition.builder("test.Long")
                    .addMethod(FAIL, ServerCalls.asyncUnaryCall(this::fail))
                    .addMethod(
                        FOLLOW, ServerCalls.asyncServerStreamingCall((r, to) -> followers.add(to)))
                    .build())
            .build()
            .start();
    channels = connect(NodeId.CLIENT);
  }

  private void fail(StringValue request, StreamObserver<StringValue> to) {
    callers.add(CallerId.current().name());
    to.onError(failure);
  }

  private Channels connect(NodeId as) {
    Channels opened = new Channels(as, token, new LinkGate(), RpcTap.SILENT);
    opened.follow(
        AddressBook.of(
            List.of(
                Address.newBuilder()
                    .setNode(NODE.name())
                    .setHost("127.0.0.1")
                    .setPort(server.getPort())
                    .build())));
    return opened;
  }

  @AfterEach
  void close() {
    channels.close();
    server.shutdownNow();
    handlers.shutdownNow();
  }

  private Iterator<StringValue> follow() {
    return ClientCalls.blockingServerStreamingCall(
        channels.to(NODE), FOLLOW, CallOptions.DEFAULT, StringValue.of(""));
  }

  private StatusRuntimeException fail() {
    try {
      ClientCalls.blockingUnaryCall(
          channels.to(NODE), FAIL, CallOptions.DEFAULT, StringValue.of(""));
      throw new AssertionError("answered");
    } catch (StatusRuntimeException e) {
      return e;
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void noFailureEndsAnotherCallOfItsConnection(long seed) throws Exception {
    Random random = new Random(seed);
    Iterator<StringValue> stream = follow();
    StreamObserver<StringValue> sender = followers.take();
    for (int i = 0; i < 100; i++) {
      failure = anyFailure(random);

      assertThat(fail().getStatus().getCode()).isEqualTo(failure.getStatus().getCode());

      sender.onNext(StringValue.of("message " + i));
      assertThat(stream.next().getValue()).isEqualTo("message " + i);
    }
    sender.onCompleted();
    assertThat(stream.hasNext()).isFalse();
  }

  private static StatusRuntimeException anyFailure(Random random) {
    String text = CHARACTERS.get(random.nextInt(CHARACTERS.size())).repeat(random.nextInt(20_000));
    return switch (random.nextInt(3)) {
      case 0 -> Failures.toStatus(new DefiniteFailure(Failure.Code.NOT_FOUND, text));
      case 1 -> Status.NOT_FOUND.withDescription(text).asRuntimeException();
      default -> {
        Metadata trailers = new Metadata();
        trailers.put(
            Metadata.Key.of("any-bin", Metadata.BINARY_BYTE_MARSHALLER),
            new byte[random.nextInt(20_000)]);
        yield Status.ABORTED.withDescription(text).asRuntimeException(trailers);
      }
    };
  }

  @Test
  void aLongTextKeepsItsBeginningAndItsEnd() {
    failure =
        Failures.toStatus(
            new DefiniteFailure(
                Failure.Code.NOT_FOUND, "there is no /" + "😀".repeat(5_000) + "/last"));

    StatusRuntimeException received = fail();

    assertThat(Failures.fromStatus(received, true))
        .isInstanceOfSatisfying(
            DefiniteFailure.class,
            e -> {
              assertThat(e.code()).isEqualTo(Failure.Code.NOT_FOUND);
              assertThat(e).hasMessageMatching("there is no /(😀)+ \\.\\. (😀)+/last");
            });
    assertThat(received.getStatus().getDescription())
        .matches("there is no /(😀)+ \\.\\. (😀)+/last");
  }

  @ParameterizedTest
  @ValueSource(strings = {"anna", "Jürgen + 日本 100%", "~/a b"})
  void aCallerMayHaveAnyName(String name) throws Exception {
    channels.close();
    channels = connect(new NodeId(name));

    fail();

    assertThat(callers.take()).isEqualTo(name);
  }

  @Test
  void aLongNameOfACallerIsCut() throws Exception {
    channels.close();
    channels = connect(new NodeId("first " + "😀".repeat(5_000) + " last"));

    fail();

    assertThat(callers.take()).matches("first (😀)+ \\.\\. (😀)+ last");
  }
}
