package sandstore.node.raft;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowResponse;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import sandstore.proto.StageEntriesRequest;
import sandstore.proto.StageEntriesResponse;

/** The calls that Raft peers make to each other, as methods of one gRPC service. */
enum RaftMethod {
  REQUEST_VOTE(
      "RequestVote",
      RequestVoteRequest.getDefaultInstance(),
      RequestVoteResponse.getDefaultInstance()),
  APPEND_ENTRIES(
      "AppendEntries",
      AppendEntriesRequest.getDefaultInstance(),
      AppendEntriesResponse.getDefaultInstance()),
  STAGE_ENTRIES(
      "StageEntries",
      StageEntriesRequest.getDefaultInstance(),
      StageEntriesResponse.getDefaultInstance()),
  INSTALL_SNAPSHOT(
      "InstallSnapshot",
      InstallSnapshotRequest.getDefaultInstance(),
      InstallSnapshotResponse.getDefaultInstance()),
  GET_FILE("GetFile", GetFileRequest.getDefaultInstance(), GetFileResponse.getDefaultInstance()),
  TIMEOUT_NOW(
      "TimeoutNow",
      TimeoutNowRequest.getDefaultInstance(),
      TimeoutNowResponse.getDefaultInstance()),
  READ_INDEX(
      "ReadIndex", ReadIndexRequest.getDefaultInstance(), ReadIndexResponse.getDefaultInstance());

  static final String SERVICE = "sandstore.Raft";

  private final Message request;
  private final MethodDescriptor<Message, Message> descriptor;

  RaftMethod(String name, Message request, Message response) {
    this.request = request;
    this.descriptor =
        MethodDescriptor.<Message, Message>newBuilder()
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, name))
            .setRequestMarshaller(ProtoUtils.marshaller(request))
            .setResponseMarshaller(ProtoUtils.marshaller(response))
            .build();
  }

  MethodDescriptor<Message, Message> descriptor() {
    return descriptor;
  }

  /** Whether the caller sets the timeout. Peers answer all other calls at once. */
  boolean isSnapshotTransfer() {
    return this == INSTALL_SNAPSHOT || this == GET_FILE;
  }

  static RaftMethod of(Object request) {
    return ofRequestClass(request.getClass().getName());
  }

  /** JRaft's processors identify a call by the class name of its request. */
  static RaftMethod ofRequestClass(String className) {
    for (RaftMethod method : values()) {
      if (method.request.getClass().getName().equals(className)) {
        return method;
      }
    }
    throw new IllegalArgumentException("no such call between peers: " + className);
  }
}
