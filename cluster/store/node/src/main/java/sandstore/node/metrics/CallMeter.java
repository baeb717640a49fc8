package sandstore.node.metrics;

import com.google.protobuf.MessageLite;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import sandstore.proto.DataFrame;
import sandstore.proto.WriteFrame;
import sandstore.wire.clock.RealTime;
import sandstore.wire.server.CallerId;

/** Counts the calls that this node serves, by method. */
@RealTime("metrics measure the machine")
public final class CallMeter implements ServerInterceptor {
  private final Map<String, CallCounts> byMethod = new ConcurrentHashMap<>();
  private final LongAdder clientRequests = new LongAdder();

  /** The requests so far that show {@link ClientUse}. */
  long clientRequests() {
    return clientRequests.sum();
  }

  Collection<CallCounts> counts() {
    return byMethod.values();
  }

  private CallCounts of(MethodDescriptor<?, ?> method) {
    CallCounts known = byMethod.get(method.getFullMethodName()); // without a lock
    return known != null
        ? known
        : byMethod.computeIfAbsent(method.getFullMethodName(), CallMeter::counts);
  }

  /**
   * @param fullName for example {@code sandstore.FileService/Manifest}
   */
  private static CallCounts counts(String fullName) {
    int slash = fullName.indexOf('/');
    String service = fullName.substring(0, slash);
    return new CallCounts(
        service.substring(service.lastIndexOf('.') + 1), fullName.substring(slash + 1));
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    CallCounts counts = of(call.getMethodDescriptor());
    counts.begun.increment();
    boolean ofClient =
        ClientUse.isClientCall(
            String.valueOf(call.getMethodDescriptor().getServiceName()), CallerId.current());
    CountedCall<Q, A> countedCall = new CountedCall<>(call, counts);
    return new SimpleForwardingServerCallListener<>(next.startCall(countedCall, headers)) {
      @Override
      public void onMessage(Q message) {
        add(counts.bytesIn, message);
        if (ofClient && !ClientUse.isBackground(message)) {
          clientRequests.increment();
        }
        super.onMessage(message);
      }

      @Override
      public void onCancel() {
        countedCall.end(false);
        super.onCancel();
      }
    };
  }

  private static final class CountedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
    private final CallCounts counts;
    private final long began = System.nanoTime();
    private boolean ended;

    CountedCall(ServerCall<Q, A> call, CallCounts counts) {
      super(call);
      this.counts = counts;
    }

    @Override
    public void sendMessage(A message) {
      add(counts.bytesOut, message);
      super.sendMessage(message);
    }

    @Override
    public void close(Status status, Metadata trailers) {
      end(status.isOk());
      super.close(status, trailers);
    }

    synchronized void end(boolean ok) {
      if (!ended) {
        ended = true;
        counts.end(System.nanoTime() - began, ok);
      }
    }
  }

  private static void add(LongAdder bytes, Object message) {
    if (message instanceof MessageLite m) {
      bytes.add(m.getSerializedSize() + onDataConnection(m));
    }
  }

  /** Bytes that belong to the message and use a data connection of their own. */
  private static int onDataConnection(MessageLite message) {
    if (message instanceof WriteFrame frame) {
      return frame.getData().getLength();
    }
    return message instanceof DataFrame frame ? frame.getLength() : 0;
  }
}
