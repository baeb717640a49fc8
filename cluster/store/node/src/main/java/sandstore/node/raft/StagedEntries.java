package sandstore.node.raft;

import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.ServerCalls;
import java.util.Optional;
import sandstore.proto.StageEntriesRequest;
import sandstore.proto.StageEntriesResponse;
import sandstore.wire.Channels;

/**
 * Collects the pieces that an {@link EntrySender} sends ahead, and completes their AppendEntries
 * with them. It holds the data of one request, in memory. Thread-safe.
 *
 * <p>Within its term, a leader never changes its log. So leader, term and previous index identify
 * the data, and a repeated request uses the pieces of the attempt before it.
 */
final class StagedEntries {
  private record Position(String leader, long term, long previousIndex) {}

  private static final Position NONE = new Position("", 0, 0);

  // Guarded by this.
  private Position position = NONE;
  private ByteString data = ByteString.EMPTY;

  /** Returns Raft's service with the call StageEntries. Its handlers see only whole requests. */
  static ServerServiceDefinition addTo(ServerServiceDefinition raft) {
    StagedEntries staged = new StagedEntries();
    var service = ServerServiceDefinition.builder(RaftMethod.SERVICE);
    for (ServerMethodDefinition<?, ?> method : raft.getMethods()) {
      service.addMethod(staged.completing(method));
    }
    service.addMethod(
        RaftMethod.STAGE_ENTRIES.descriptor(),
        ServerCalls.<Message, Message>asyncUnaryCall((piece, reply) -> {
          int bytes = staged.add((StageEntriesRequest) piece);
          reply.onNext(StageEntriesResponse.newBuilder().setStagedBytes(bytes).build());
          reply.onCompleted();
        }));
    return service.build();
  }

  /** Keeps a piece that continues the data. Returns the bytes that its request now has here. */
  synchronized int add(StageEntriesRequest piece) {
    Position at = new Position(piece.getLeader(), piece.getTerm(), piece.getPreviousIndex());
    if (!at.equals(position)) {
      if (piece.getOffset() != 0 || at.term() < position.term()) {
        return 0;
      }
      position = at;
      data = ByteString.EMPTY;
    }
    long end = (long) piece.getOffset() + piece.getData().size();
    boolean continues = piece.getOffset() >= 0 && piece.getOffset() <= data.size();
    if (continues && end > data.size() && end <= Channels.MAX_MESSAGE_BYTES) {
      data = data.concat(piece.getData().substring(data.size() - piece.getOffset()));
    }
    return data.size();
  }

  /** Returns the request with all of its data. Empty if pieces are missing, as after a restart. */
  synchronized Optional<AppendEntriesRequest> complete(AppendEntriesRequest request) {
    long missing = -(long) request.getData().size();
    for (EntryMeta entry : request.getEntriesList()) {
      missing += entry.getDataLen();
    }
    if (missing <= 0) {
      if (request.getTerm() > position.term()
          || (request.getTerm() == position.term()
              && request.getPrevLogIndex() > position.previousIndex()
              && request.getEntriesCount() == 0)) {
        position = NONE; // the leader has moved on
        data = ByteString.EMPTY;
      }
      return Optional.of(request);
    }
    Position at = new Position(request.getServerId(), request.getTerm(), request.getPrevLogIndex());
    if (!at.equals(position) || missing > data.size()) {
      return Optional.empty();
    }
    ByteString whole = data.substring(0, (int) missing).concat(request.getData());
    return Optional.of(request.toBuilder().setData(whole).build());
  }

  private <A, B> ServerMethodDefinition<A, B> completing(ServerMethodDefinition<A, B> method) {
    ServerCallHandler<A, B> handler = method.getServerCallHandler();
    return method.getMethodDescriptor().equals(RaftMethod.APPEND_ENTRIES.descriptor())
        ? method.withServerCallHandler(
            (call, headers) -> new CompletingListener<>(call, handler.startCall(call, headers)))
        : method;
  }

  /** Passes on the whole AppendEntries, or ends the call. */
  private final class CompletingListener<A> extends SimpleForwardingServerCallListener<A> {
    private final ServerCall<A, ?> call;
    private boolean refused;

    CompletingListener(ServerCall<A, ?> call, ServerCall.Listener<A> next) {
      super(next);
      this.call = call;
    }

    @Override
    @SuppressWarnings("unchecked") // the method's marshaller makes AppendEntriesRequests
    public void onMessage(A request) {
      Optional<AppendEntriesRequest> whole = complete((AppendEntriesRequest) request);
      if (whole.isPresent()) {
        super.onMessage((A) whole.get());
      } else if (!refused) {
        refused = true;
        String problem = "pieces of these entries are missing; nothing was appended";
        call.close(Status.ABORTED.withDescription(problem), new Metadata());
      }
    }

    @Override
    public void onHalfClose() {
      if (!refused) {
        super.onHalfClose();
      }
    }
  }
}
