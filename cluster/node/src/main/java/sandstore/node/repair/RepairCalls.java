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
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkRef;
import sandstore.proto.ChunkServiceGrpc;
import sandstore.proto.ChunkState;
import sandstore.proto.RepairServiceGrpc;
import sandstore.proto.RepairServiceGrpc.RepairServiceFutureStub;
import sandstore.proto.StatChunksRequest;
import sandstore.proto.StatChunksResponse;
import sandstore.wire.Channels;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.error.Failures;

/** Asynchronous calls to other nodes, or to this one. They fail with a {@link StoreException}. */
public record RepairCalls(Channels channels) {
  /**
   * @param limitMillis deadline of the call
   * @param service creates the stub, for example {@code RepairServiceGrpc::newFutureStub}
   */
  <S extends AbstractStub<S>, T> CompletableFuture<T> call(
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

  /**
   * Asks a node which of these chunks it has, with the right length and checksum.
   *
   * @return empty if the node does not answer in time
   */
  public CompletableFuture<Set<ChunkId>> soundReplicas(
      NodeId node, long limitMillis, Collection<ChunkRef> chunks) {
    StatChunksRequest.Builder request = StatChunksRequest.newBuilder();
    chunks.forEach(chunk -> request.addIds(chunk.getId()));
    return call(
            node, limitMillis, ChunkServiceGrpc::newFutureStub, stub -> stub.stat(request.build()))
        .handle((answer, silent) -> answer == null ? Set.of() : sound(chunks, answer));
  }

  private static Set<ChunkId> sound(Collection<ChunkRef> chunks, StatChunksResponse answer) {
    Map<ChunkId, ChunkState> states = new HashMap<>();
    answer.getStatesList().forEach(state -> states.put(state.getId(), state));
    Set<ChunkId> sound = new HashSet<>();
    for (ChunkRef chunk : chunks) {
      ChunkState state = states.getOrDefault(chunk.getId(), ChunkState.getDefaultInstance());
      if (state.getCondition() == ChunkState.Condition.STORED
          && state.getLength() == chunk.getLength()
          && state.getCrc32C() == chunk.getCrc32C()) {
        sound.add(chunk.getId());
      }
    }
    return sound;
  }
}
