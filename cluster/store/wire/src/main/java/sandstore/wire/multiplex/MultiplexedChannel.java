package sandstore.wire.multiplex;

import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import sandstore.proto.TrunkServiceGrpc;
import sandstore.wire.clock.ClockScheduler;
import sandstore.wire.clock.RealTime;
import sandstore.wire.data.DataConnection;
import sandstore.wire.transport.Headers;

/** A channel that sends small calls on one shared stream while that stream is open. */
@RealTime("a lost stream is opened again while the clock is stopped")
public final class MultiplexedChannel extends Channel {
  /** The limit for one multiplexed request, and for the send buffer of the stream. */
  public static final int MAX_BYTES = 256 << 10;

  /** A call with this option is not multiplexed. */
  public static final CallOptions.Key<Boolean> OWN_STREAM =
      CallOptions.Key.createWithDefault("sandstore-alone", false);

  /**
   * With this option, a call with a stream of requests and one reply can be multiplexed. Its caller
   * must half-close before it waits for the server, because nothing is sent until then.
   */
  public static final CallOptions.Key<Boolean> AT_ONCE =
      CallOptions.Key.createWithDefault("sandstore-at-once", false);

  /** The pause between the end of a stream and the next attempt to open one. */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final ManagedChannel connection;
  private final Channel plain;
  private final CallOptions streamOptions;
  private final String caller;
  private final ClockScheduler timer;
  private final Supplier<@Nullable DataConnection> dataConnections;
  private final AtomicReference<@Nullable MultiplexedStream> stream = new AtomicReference<>();
  private volatile boolean refused;
  private volatile long notBefore = System.nanoTime();

  /**
   * @param plain makes the calls on this connection that are not multiplexed
   * @param credentials authenticate the shared stream
   * @param caller the name of this process
   * @param timer runs the timeouts of the calls
   * @param dataConnections may block; returns null if no data connection to the peer is available
   */
  public MultiplexedChannel(
      ManagedChannel connection,
      Channel plain,
      CallCredentials credentials,
      String caller,
      ClockScheduler timer,
      Supplier<@Nullable DataConnection> dataConnections) {
    this.dataConnections = dataConnections;
    this.connection = connection;
    this.plain = plain;
    this.streamOptions =
        CallOptions.DEFAULT.withCallCredentials(credentials).withOnReadyThreshold(MAX_BYTES);
    this.caller = caller;
    this.timer = timer;
  }

  @Override
  public <A, B> ClientCall<A, B> newCall(MethodDescriptor<A, B> method, CallOptions options) {
    boolean unary = method.getType() == MethodDescriptor.MethodType.UNARY;
    if (!(unary || options.getOption(AT_ONCE)) || options.getOption(OWN_STREAM)) {
      return plain.newCall(method, options);
    }
    MultiplexedStream open = stream.get();
    if (open != null && open.isOpen() && (unary || open.acceptsStreams())) {
      return new MultiplexedCall<>(open, plain, method, options);
    }
    if (open == null && !refused) {
      open();
    }
    return plain.newCall(method, options);
  }

  private void open() {
    if (connection.getState(false) != ConnectivityState.READY
        || System.nanoTime() - notBefore < 0) {
      return;
    }
    var call = connection.newCall(TrunkServiceGrpc.getCarryMethod(), streamOptions);
    MultiplexedStream fresh = new MultiplexedStream(call, timer, dataConnections, this::onClose);
    if (stream.compareAndSet(null, fresh)) {
      Metadata headers = new Metadata();
      headers.put(Headers.FROM, caller);
      fresh.open(headers);
    }
  }

  private void onClose(MultiplexedStream closed, Status status) {
    refused |= status.getCode() == Status.Code.UNIMPLEMENTED;
    notBefore = System.nanoTime() + PAUSE_NANOS;
    stream.compareAndSet(closed, null);
  }

  @Override
  public String authority() {
    return connection.authority();
  }
}
