package sandstore.node.repair;

import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.MoreExecutors;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.AbstractStub;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import sandstore.proto.ChunkServiceGrpc;
import sandstore.proto.DropRequest;
import sandstore.proto.DropResponse;
import sandstore.proto.FetchRequest;
import sandstore.proto.FetchResponse;
import sandstore.proto.RepairServiceGrpc;
import sandstore.proto.RepairServiceGrpc.RepairServiceFutureStub;
import sandstore.proto.StatChunksRequest;
import sandstore.proto.StatChunksResponse;
import sandstore.wire.Channels;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;
import sandstore.wire.StoreException;
import sandstore.wire.error.Failures;

/** Asynchronous calls to other nodes, or to this one. They fail with a {@link StoreException}. */
public record RepairCalls(Channels channels) implements RepairPeers {
  /**
   * Calls a service of one node.
   *
   * @param limitMillis deadline of the call
   * @param service creates the stub, for example {@code RepairServiceGrpc::newFutureStub}
   */
  public <S extends AbstractStub<S>, T> CompletableFuture<T> call(
      NodeId to,
      long limitMillis,
      Function<Channel, S> service,
      Function<S, ListenableFuture<T>> method) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    try {
      S stub = service.apply(channels.to(to));
      Futures.addCallback(
          method.apply(stub.withDeadlineAfter(limitMillis, TimeUnit.MILLISECONDS)),
          new FutureCallback<T>() {
            @Override
            public void onSuccess(@Nullable T reply) {
              answer.complete(reply);
            }

            @Override
            public void onFailure(Throwable problem) {
              answer.completeExceptionally(Failures.fromStatus(problem, true));
            }
          },
          MoreExecutors.directExecutor());
    } catch (StatusRuntimeException noAddress) {
      answer.completeExceptionally(Failures.fromStatus(noAddress, false));
    }
    return answer;
  }

  /** Calls a method of a node's repair service. */
  <T> CompletableFuture<T> repair(
      NodeId to, long limitMillis, Function<RepairServiceFutureStub, ListenableFuture<T>> method) {
    return call(to, limitMillis, RepairServiceGrpc::newFutureStub, method);
  }

  @Override
  public CompletableFuture<FetchResponse> fetch(
      NodeId node, long limitMillis, FetchRequest request) {
    return repair(node, limitMillis, stub -> stub.fetch(request));
  }

  @Override
  public CompletableFuture<DropResponse> drop(NodeId node, long limitMillis, DropRequest request) {
    return repair(node, limitMillis, stub -> stub.drop(request));
  }

  @Override
  public SiteMap sites() {
    return channels.sites();
  }

  @Override
  public CompletableFuture<StatChunksResponse> stat(
      NodeId node, long limitMillis, StatChunksRequest request) {
    return call(node, limitMillis, ChunkServiceGrpc::newFutureStub, stub -> stub.stat(request));
  }
}
