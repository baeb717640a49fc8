package sandstore.node.repair;

import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.MoreExecutors;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.AbstractStub;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkRef;
import sandstore.proto.ChunkServiceGrpc;
import sandstore.proto.ChunkState;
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
import sandstore.wire.chunk.ChunkRefs;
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
  public CompletableFuture<Map<ChunkId, Integer>> soundReplicas(
      NodeId node, long limitMillis, Collection<ChunkRef> chunks, boolean readBytes) {
    StatChunksRequest.Builder request = StatChunksRequest.newBuilder().setVerify(readBytes);
    chunks.forEach(chunk -> request.addIds(ChunkRefs.idOn(chunk, node.name())));
    return call(
            node, limitMillis, ChunkServiceGrpc::newFutureStub, stub -> stub.stat(request.build()))
        .handle((answer, silent) -> answer == null ? Map.of() : sound(node, chunks, answer));
  }

  private static Map<ChunkId, Integer> sound(
      NodeId node, Collection<ChunkRef> chunks, StatChunksResponse answer) {
    Map<ChunkId, ChunkState> states = new HashMap<>();
    answer.getStatesList().forEach(state -> states.put(state.getId(), state));
    Map<ChunkId, Integer> sound = new HashMap<>();
    for (ChunkRef chunk : chunks) {
      ChunkState state = states.get(ChunkRefs.idOn(chunk, node.name()));
      if (state != null && ChunkRefs.isSound(chunk, state)) {
        sound.put(chunk.getId(), state.getCrc32C());
      }
    }
    return sound;
  }
}
