package sandstore.lab.attach;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import sandstore.lab.Lab;
import sandstore.proto.LabServiceGrpc.LabServiceImplBase;
import sandstore.proto.RunRequest;
import sandstore.proto.RunResponse;
import sandstore.proto.WatchRequest;
import sandstore.proto.WatchResponse;
import sandstore.wire.transport.DaemonThreads;

/** The gRPC service for attached terminals. */
final class LabEndpoint extends LabServiceImplBase implements AutoCloseable {
  private final Lab lab;
  private final ScheduledExecutorService clock =
      Executors.newSingleThreadScheduledExecutor(new DaemonThreads("watchers"));

  LabEndpoint(Lab lab) {
    this.lab = lab;
  }

  @Override
  public StreamObserver<RunRequest> run(StreamObserver<RunResponse> responses) {
    return new CommandCall(lab, (ServerCallStreamObserver<RunResponse>) responses, false);
  }

  @Override
  public StreamObserver<RunRequest> runConfined(StreamObserver<RunResponse> responses) {
    return new CommandCall(lab, (ServerCallStreamObserver<RunResponse>) responses, true);
  }

  @Override
  public void peek(WatchRequest request, StreamObserver<WatchResponse> response) {
    response.onNext(
        WatchResponse.newBuilder()
            .setUp(lab.cluster().isPresent())
            .setOrder(lab.view().order())
            .setSheet(CardCodec.of(lab.card()))
            .build());
    response.onCompleted();
  }

  @Override
  public void watch(WatchRequest request, StreamObserver<WatchResponse> responses) {
    new EventStreamCall(lab, (ServerCallStreamObserver<WatchResponse>) responses).start(clock);
  }

  @Override
  public void close() {
    clock.shutdownNow();
  }
}
