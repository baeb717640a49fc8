package sandstore.node.raft;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall;
import io.grpc.MethodDescriptor;
import java.util.function.Function;
import java.util.function.Supplier;
import sandstore.proto.ElectionClaims;
import sandstore.proto.History;

/**
 * Adds the sender's {@link LogHistory} to Raft's requests, in a field that JRaft does not know. So
 * the comparison needs no message of its own, and a node of an older version ignores it. A request
 * for a vote also gets the starts of both nodes.
 *
 * @param claims for the voter with this name
 */
record HistoryField(Supplier<LogHistory> own, Function<String, ElectionClaims> claims)
    implements ClientInterceptor {
  private static final int HISTORY = 100;
  private static final int CLAIMS = 101;

  @Override
  public <A, B> ClientCall<A, B> interceptCall(
      MethodDescriptor<A, B> method, CallOptions options, Channel next) {
    ClientCall<A, B> call = next.newCall(method, options);
    if (!RaftMethod.SERVICE.equals(method.getServiceName())) {
      return call;
    }
    return new ForwardingClientCall.SimpleForwardingClientCall<>(call) {
      @Override
      @SuppressWarnings("unchecked") // a message's builder builds the same type
      public void sendMessage(A request) {
        super.sendMessage((A) add((Message) request));
      }
    };
  }

  /**
   * A probe begins each replication, so the frequent requests carry only the end of the history.
   */
  Message add(Message request) {
    LogHistory history = own.get();
    UnknownFieldSet.Builder fields = UnknownFieldSet.newBuilder();
    if (request instanceof AppendEntriesRequest append) {
      history = PendingProbes.isProbe(append) ? history : history.since(append.getPrevLogIndex());
    } else if (request instanceof RequestVoteRequest vote) {
      fields.addField(CLAIMS, field(claims.apply(Peers.name(PeerId.parsePeer(vote.getPeerId())))));
    } else if (!(request instanceof InstallSnapshotRequest)) {
      return request;
    }
    fields.addField(HISTORY, field(history.toProto()));
    return request.toBuilder().setUnknownFields(fields.build()).build();
  }

  private static UnknownFieldSet.Field field(Message value) {
    return UnknownFieldSet.Field.newBuilder().addLengthDelimited(value.toByteString()).build();
  }

  /** Returns the sender's history. It is empty if the request has none that can be read. */
  static LogHistory of(Message request) {
    try {
      return LogHistory.of(History.parseFrom(bytes(request, HISTORY)));
    } catch (InvalidProtocolBufferException e) {
      return LogHistory.EMPTY;
    }
  }

  /** Returns the claims of a request for a vote. They are empty for any other request. */
  static ElectionClaims claimsOf(Message request) {
    try {
      return ElectionClaims.parseFrom(bytes(request, CLAIMS));
    } catch (InvalidProtocolBufferException e) {
      return ElectionClaims.getDefaultInstance();
    }
  }

  private static ByteString bytes(Message request, int number) {
    return ByteString.copyFrom(
        request.getUnknownFields().getField(number).getLengthDelimitedList());
  }

  /** Returns the request as JRaft has built it. */
  static Message remove(Message request) {
    return request.toBuilder().setUnknownFields(UnknownFieldSet.getDefaultInstance()).build();
  }
}
