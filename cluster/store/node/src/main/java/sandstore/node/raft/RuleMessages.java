// SPDX-License-Identifier: Apache-2.0
package sandstore.node.raft;

import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.google.protobuf.Message;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import sandstore.proto.RpcDetail;
import sandstore.proto.RuleApplied;
import sandstore.rules.LogPosition;
import sandstore.rules.RaftReply;
import sandstore.rules.RaftRequest;
import sandstore.rules.RequestKind;

/** Converts JRaft's messages into those of the rules. Pure. */
final class RuleMessages {
  private RuleMessages() {}

  /** Returns null for a request that no rule explains. */
  static @Nullable RaftRequest request(String sender, Message message) {
    if (message instanceof RequestVoteRequest vote) {
      return new RaftRequest(
          vote.getPreVote() ? RequestKind.PRE_VOTE : RequestKind.VOTE,
          sender,
          vote.getTerm(),
          new LogPosition(vote.getLastLogIndex(), vote.getLastLogTerm()),
          List.of());
    }
    if (message instanceof AppendEntriesRequest append) {
      return new RaftRequest(
          RaftRpcDescriber.isHeartbeat(append) ? RequestKind.HEARTBEAT : RequestKind.APPEND,
          sender,
          append.getTerm(),
          new LogPosition(append.getPrevLogIndex(), append.getPrevLogTerm()),
          append.getEntriesList().stream().map(EntryMeta::getTerm).toList());
    }
    if (message instanceof InstallSnapshotRequest install) {
      var last =
          new LogPosition(
              install.getMeta().getLastIncludedIndex(), install.getMeta().getLastIncludedTerm());
      return new RaftRequest(RequestKind.SNAPSHOT, sender, install.getTerm(), last, List.of());
    }
    return message instanceof TimeoutNowRequest now
        ? new RaftRequest(
            RequestKind.TIMEOUT_NOW, sender, now.getTerm(), LogPosition.START, List.of())
        : null;
  }

  /** The reply to such a request. If JRaft has answered with an error, its term is 0. */
  static RaftReply reply(RaftRequest request, String sender, Message message) {
    RpcDetail detail =
        Objects.requireNonNullElse(
            new RaftRpcDescriber().detail(message), RpcDetail.getDefaultInstance());
    return new RaftReply(
        request, sender, detail.getTerm(), detail.getGranted() || detail.getSuccess());
  }

  /** Whether JRaft has asked the leader to try again later. */
  static boolean isBusy(Message reply) {
    int busy = RaftError.EBUSY.getNumber();
    return (reply instanceof AppendEntriesResponse append
            && append.getErrorResponse().getErrorCode() == busy)
        || (reply instanceof InstallSnapshotResponse install
            && install.getErrorResponse().getErrorCode() == busy);
  }

  /** The fields of an event that identify the message. */
  static RuleApplied.Builder event(RaftRequest request, String peer) {
    return RuleApplied.newBuilder()
        .setKind(request.kind().rpc())
        .setPeer(peer)
        .setTerm(request.term());
  }
}
