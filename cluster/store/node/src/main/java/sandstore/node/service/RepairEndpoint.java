package sandstore.node.service;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.TimeUnit;
import sandstore.node.repair.RepairExecutor;
import sandstore.node.repair.RepairScheduler;
import sandstore.node.repair.ReplicaDifferences;
import sandstore.proto.BeginRequest;
import sandstore.proto.BeginResponse;
import sandstore.proto.DropRequest;
import sandstore.proto.DropResponse;
import sandstore.proto.FetchRequest;
import sandstore.proto.FetchResponse;
import sandstore.proto.OrphansRequest;
import sandstore.proto.OrphansResponse;
import sandstore.proto.RepairServiceGrpc;
import sandstore.proto.ReportRequest;
import sandstore.proto.ReportResponse;
import sandstore.wire.chunk.ChunkKey;

/** The gRPC service for repair: reports of nodes, commands of the leader, requests of the lab. */
public final class RepairEndpoint extends RepairServiceGrpc.RepairServiceImplBase {
  private final RepairScheduler scheduler;
  private final RepairExecutor executor;
  private final ReplicaDifferences differences;

  public RepairEndpoint(
      RepairScheduler scheduler, RepairExecutor executor, ReplicaDifferences differences) {
    this.scheduler = scheduler;
    this.executor = executor;
    this.differences = differences;
  }

  @Override
  public void report(ReportRequest request, StreamObserver<ReportResponse> to) {
    UnaryReply.replyAsync(to, () -> scheduler.report(request));
  }

  @Override
  public void fetch(FetchRequest request, StreamObserver<FetchResponse> to) {
    UnaryReply.with(to, () -> executor.fetch(request));
  }

  @Override
  public void drop(DropRequest request, StreamObserver<DropResponse> to) {
    UnaryReply.with(to, () -> executor.drop(request));
  }

  @Override
  public void orphans(OrphansRequest request, StreamObserver<OrphansResponse> to) {
    String upload = request.getUpload();
    long inactiveNanos =
        !upload.isEmpty() ? 0 : TimeUnit.MILLISECONDS.toNanos(request.getOlderMillis());
    var ids =
        differences.orphans(inactiveNanos).stream()
            .filter(chunk -> upload.isEmpty() || chunk.upload().equals(upload))
            .map(ChunkKey::toProto)
            .toList();
    UnaryReply.with(to, () -> OrphansResponse.newBuilder().addAllIds(ids).build());
  }

  @Override
  public void begin(BeginRequest request, StreamObserver<BeginResponse> to) {
    UnaryReply.replyAsync(to, () -> scheduler.begin(request));
  }
}
