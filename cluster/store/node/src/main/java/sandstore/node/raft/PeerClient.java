package sandstore.node.raft;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import sandstore.wire.NodeId;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.clock.RealTime;

/** Sends JRaft's requests to peers, over the connections of the node. */
@RealTime("it only chooses threads and orders events; all its timeouts are cluster time")
final class PeerClient implements RpcClient {
  private static final long GRACE_MILLIS = 200; // for gRPC to notice a deadline

  /** In this time, a leader appends fewer entries than {@link RecentEntries} holds. */
  private static final long QUICK_REPLY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /**
   * JRaft pauses the replication to a follower only if a new entry arrives while a probe is in
   * flight. A probe to a dead follower fails at once, so the leader would read and send that
   * follower's whole backlog again for each new entry. Therefore JRaft gets the failure a little
   * later.
   */
  private static final Executor FAILED_PROBES =
      CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS, Runnable::run);

  private final PendingProbes probes = new PendingProbes();
  private final Map<NodeId, EntrySender> senders = new ConcurrentHashMap<>();
  private @Nullable RaftConnections connections;

  void use(RaftConnections newConnections) {
    connections = newConnections;
  }

  @Override
  public boolean init(RpcOptions options) {
    return true;
  }

  @Override
  public void shutdown() {}

  /**
   * Always true: a call opens its connection, and a call to a dead peer fails. Otherwise JRaft
   * would ping each peer, under its lock, before it becomes leader.
   */
  @Override
  public boolean checkConnection(Endpoint endpoint) {
    return true;
  }

  @Override
  public boolean checkConnection(Endpoint endpoint, boolean createIfAbsent) {
    return true;
  }

  @Override
  public void closeConnection(Endpoint endpoint) {}

  @Override
  public void registerConnectEventListener(ReplicatorGroup group) {}

  @Override
  public Object invokeSync(
      Endpoint endpoint, Object request, @Nullable InvokeContext context, long timeoutMillis)
      throws InterruptedException, RemotingException {
    CompletableFuture<Object> reply = new CompletableFuture<>();
    InvokeCallback callback =
        new DirectCallback((result, error) -> {
          if (error == null) {
            reply.complete(result);
          } else {
            reply.completeExceptionally(error);
          }
        });
    invokeAsync(endpoint, request, context, callback, timeoutMillis);
    try {
      ClusterClock clock = Objects.requireNonNull(connections).channels().clock();
      return clock.get(reply, timeoutMillis + GRACE_MILLIS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new InvokeTimeoutException(e);
    } catch (ExecutionException e) {
      throw new RemotingException(e.getCause());
    }
  }

  /** Runs on the thread that has the outcome, so it must not block. */
  private record DirectCallback(BiConsumer<@Nullable Message, @Nullable Throwable> done)
      implements InvokeCallback {
    @Override
    public void complete(@Nullable Object result, @Nullable Throwable error) {
      done.accept((Message) result, error);
    }

    @Override
    public Executor executor() {
      return Runnable::run;
    }
  }

  @Override
  public void invokeAsync(
      Endpoint endpoint,
      Object request,
      @Nullable InvokeContext context,
      InvokeCallback callback,
      long timeoutMillis) {
    RaftConnections own = Objects.requireNonNull(connections, "not configured");
    NodeId peer = Peers.node(endpoint);
    Message message = (Message) request;
    if (message instanceof AppendEntriesRequest append) {
      EntrySender sender = senders.computeIfAbsent(peer, p -> newSender(own, p));
      if (sender.accepts(append)) {
        var unused =
            sender
                .send(append)
                .whenComplete((reply, error) -> {
                  if (own.replies().isHandling()) {
                    callback.complete(reply, error);
                  } else {
                    deliver(own, callback, reply, error);
                  }
                });
        return;
      }
    }
    RaftMethod method = RaftMethod.of(message);
    Supplier<List<InvokeCallback>> waiting = () -> List.of(callback);
    if (PendingProbes.isProbe(message)) {
      PendingProbes.Probe probe = probes.add(peer, message, callback);
      if (probe == null) {
        return;
      }
      waiting = () -> probes.finish(probe);
    }
    long limit =
        method.isSnapshotTransfer() ? timeoutMillis : Math.min(timeoutMillis, own.timeoutMillis());
    new Call(own, peer, message, limit, waiting, System.nanoTime()).send();
  }

  private static EntrySender newSender(RaftConnections own, NodeId peer) {
    EntrySender.Transport transport =
        (request, timeout, done) -> {
          List<InvokeCallback> waiting = List.of(new DirectCallback(done));
          new Call(own, peer, request, timeout.toMillis(), () -> waiting, System.nanoTime()).send();
        };
    return new EntrySender(
        transport, Duration.ofMillis(own.timeoutMillis()), own.channels().clock()::nanos);
  }

  /** Runs the callback outside the network thread. It must run, because JRaft waits for it. */
  private static void deliver(
      RaftConnections connections,
      InvokeCallback callback,
      @Nullable Message reply,
      @Nullable Throwable error) {
    Runnable run = () -> callback.complete(reply, error);
    Executor preferred = callback.executor();
    try {
      (preferred == null ? connections.executor() : preferred).execute(run);
    } catch (RejectedExecutionException e) {
      connections.executor().execute(run);
    }
  }

  /**
   * One attempt at a request. An InstallSnapshot that times out is sent again while the peer still
   * fetches the snapshot, because the time for that depends on link and size. The peer answers the
   * newest request.
   *
   * @param waiting returns the callbacks that get the reply
   * @param sentAt in {@link System#nanoTime}
   */
  private record Call(
      RaftConnections connections,
      NodeId peer,
      Message request,
      long timeoutMillis,
      Supplier<List<InvokeCallback>> waiting,
      long sentAt)
      implements StreamObserver<Message> {
    void send() {
      connections.listener().onSendRequest(peer, request);
      try {
        var channel = connections.channels().to(peer);
        long millis = connections.deadlineMillis(timeoutMillis);
        var options = CallOptions.DEFAULT.withDeadlineAfter(millis, TimeUnit.MILLISECONDS);
        var call = channel.newCall(RaftMethod.of(request).descriptor(), options);
        ClientCalls.asyncUnaryCall(call, request, this);
      } catch (RuntimeException e) {
        onError(e); // the call was not made, for example because the peer has no address
      }
    }

    @Override
    public void onNext(Message reply) {
      if (connections.replies().explains(request, reply)) {
        List<InvokeCallback> callbacks = waiting.get();
        Consumer<Message> handler =
            answer -> callbacks.forEach(callback -> callback.complete(answer, null));
        connections
            .executor()
            .execute(() -> connections.replies().handle(peer, request, reply, handler));
        return;
      }
      connections.listener().onReply(request, reply);
      if (isUpToDate(reply)) {
        waiting.get().forEach(callback -> callback.complete(reply, null));
      } else {
        complete(reply, null);
      }
    }

    /**
     * The next entries of such a follower are in memory, or were just written. So the network
     * thread can handle its reply.
     */
    private boolean isUpToDate(Message reply) {
      return request instanceof AppendEntriesRequest append
          && reply instanceof AppendEntriesResponse answer
          && answer.getSuccess()
          && System.nanoTime() - sentAt < QUICK_REPLY_NANOS
          && append.getPrevLogIndex() + append.getEntriesCount() >= append.getCommittedIndex();
    }

    @Override
    public void onError(Throwable t) {
      boolean late = Status.fromThrowable(t).getCode() == Status.Code.DEADLINE_EXCEEDED;
      boolean snapshot = request instanceof InstallSnapshotRequest;
      if (late && snapshot && connections.listener().hasFetchedSince(peer, sentAt)) {
        new Call(connections, peer, request, timeoutMillis, waiting, System.nanoTime()).send();
      } else if (!late && PendingProbes.isProbe(request)) {
        for (InvokeCallback callback : waiting.get()) {
          FAILED_PROBES.execute(
              () -> deliver(connections, callback, null, new RemotingException(t)));
        }
      } else {
        complete(null, late ? new InvokeTimeoutException(t) : new RemotingException(t));
      }
    }

    @Override
    public void onCompleted() {}

    private void complete(@Nullable Message reply, @Nullable Throwable error) {
      waiting.get().forEach(callback -> deliver(connections, callback, reply, error));
    }
  }
}
