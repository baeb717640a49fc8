package sandstore.node.raft;

import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.impl.core.AppendEntriesRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.GetFileRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.InstallSnapshotRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.ReadIndexRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.RequestVoteRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.TimeoutNowRequestProcessor;
import com.google.protobuf.Message;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import sandstore.wire.NodeId;
import sandstore.wire.server.CallerId;

/**
 * Serves Raft's RPCs on the node's gRPC server, and passes them to JRaft's processors. JRaft's
 * admin RPCs are left out, because the lab has its own commands.
 */
final class PeerService {
  private final Executor executor;
  private final RaftMessageListener listener;
  private final Predicate<AppendEntriesRequest> nonBlocking;
  private final HistoryCheck history;
  private final RequestExplainer explainer;

  /** The newest request to install a snapshot, answered or not. */
  private final AtomicReference<@Nullable Call> installing = new AtomicReference<>();

  /**
   * @param executor grows as needed, so that a long append never holds up a vote
   * @param nonBlocking these requests run on the network thread, which saves a thread switch
   */
  PeerService(
      Executor executor,
      RaftMessageListener listener,
      Predicate<AppendEntriesRequest> nonBlocking,
      HistoryCheck history,
      RequestExplainer explainer) {
    this.explainer = explainer;
    this.history = history;
    this.nonBlocking = nonBlocking;
    this.executor = executor;
    this.listener = listener;
  }

  ServerServiceDefinition definition() {
    ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(RaftMethod.SERVICE);
    List<RpcProcessor<? extends Message>> processors =
        List.of(
            new RequestVoteRequestProcessor(executor),
            new AppendEntriesRequestProcessor(executor),
            new InstallSnapshotRequestProcessor(executor),
            new GetFileRequestProcessor(executor),
            new TimeoutNowRequestProcessor(executor),
            new ReadIndexRequestProcessor(executor));
    for (RpcProcessor<? extends Message> processor : processors) {
      @SuppressWarnings("unchecked") // the method's marshaller makes what the processor takes
      RpcProcessor<Message> typed = (RpcProcessor<Message>) processor;
      service.addMethod(
          RaftMethod.ofRequestClass(processor.interest()).descriptor(),
          ServerCalls.asyncUnaryCall((request, reply) -> serve(typed, request, reply)));
    }
    return StagedEntries.addTo(service.build());
  }

  private void serve(
      RpcProcessor<Message> processor, Message request, StreamObserver<Message> reply) {
    NodeId caller = CallerId.current();
    // Without a handler, a reply to a cancelled call throws.
    ((ServerCallStreamObserver<Message>) reply).setOnCancelHandler(() -> {});
    String refusal = history.refusal(caller, request);
    if (refusal != null) {
      explainer.onHistoryRefusal(caller, CallerId.rpcId(), request, refusal);
      String problem = "the request was refused, and changed nothing: " + refusal;
      reply.onError(Status.FAILED_PRECONDITION.withDescription(problem).asRuntimeException());
      return;
    }
    listener.onRequest(caller, request);
    Call call = new Call(caller, request, reply);
    if (request instanceof InstallSnapshotRequest) {
      Call before = installing.get();
      if (before != null && before.redirectReplyTo(call)) {
        return; // JRaft would let another thread wait, or fail when it is loading already
      }
      installing.set(call);
    }
    if (!(request instanceof AppendEntriesRequest append && explainer.isRoutine(append))) {
      long id = CallerId.rpcId();
      executor.execute(() ->
          explainer.handle(
              caller,
              id,
              request,
              onReply -> processor.handleRequest(call.notifying(onReply), request)));
    } else if (nonBlocking.test(append)) {
      processor.handleRequest(call, request);
    } else {
      executor.execute(() -> processor.handleRequest(call, request));
    }
  }

  /** One call in progress. */
  private final class Call implements RpcContext, Connection {
    private final NodeId caller;
    private final Message request;
    private final Map<String, Object> attributes = new ConcurrentHashMap<>();
    private @Nullable StreamObserver<Message> reply; // null once it is answered; guarded by this

    private volatile Consumer<Message> onReply = response -> {};

    Call(NodeId caller, Message request, StreamObserver<Message> reply) {
      this.caller = caller;
      this.request = request;
      this.reply = reply;
    }

    /** If the other call repeats this unanswered request, the reply goes to that call instead. */
    synchronized boolean redirectReplyTo(Call repeated) {
      boolean same =
          reply != null
              && caller.equals(repeated.caller)
              && HistoryField.remove(request).equals(HistoryField.remove(repeated.request));
      if (same) {
        reply = repeated.takeReply();
      }
      return same;
    }

    /** Sets a listener that gets the reply before it is sent. */
    Call notifying(Consumer<Message> replyListener) {
      onReply = replyListener;
      return this;
    }

    private synchronized @Nullable StreamObserver<Message> takeReply() {
      StreamObserver<Message> taken = reply;
      reply = null;
      return taken;
    }

    /** Replies only once. After a failed reply, JRaft tries to send an error, which fails too. */
    @Override
    public void sendResponse(Object response) {
      StreamObserver<Message> to = takeReply();
      if (to != null) {
        listener.onSendReply(request, (Message) response);
        try {
          onReply.accept((Message) response);
        } finally {
          to.onNext((Message) response);
          to.onCompleted();
        }
      }
    }

    @Override
    public String getRemoteAddress() {
      return caller.name();
    }

    @Override
    public Connection getConnection() {
      return this;
    }

    @Override
    public @Nullable Object getAttribute(String key) {
      return attributes.get(key);
    }

    @Override
    public void setAttribute(String key, Object value) {
      attributes.put(key, value);
    }

    @Override
    public @Nullable Object setAttributeIfAbsent(String key, Object value) {
      return attributes.putIfAbsent(key, value);
    }

    /** JRaft would close a peer's connection when it is overloaded; ours carries chunks, too. */
    @Override
    public void close() {}
  }
}
