package sandstore.node.raft;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowResponse;
import org.jspecify.annotations.Nullable;
import sandstore.proto.RpcDetail;
import sandstore.proto.TermRun;
import sandstore.wire.events.RpcDescriber;

/**
 * Names Raft's RPCs as the papers do. On the wire, a pre-vote is a RequestVote and a heartbeat is
 * an AppendEntries. Events show them as separate kinds.
 */
public final class RaftRpcDescriber implements RpcDescriber {
  @Override
  public String kind(String method, @Nullable Object request) {
    if (request instanceof RequestVoteRequest vote) {
      return vote.getPreVote() ? "PreVote" : "RequestVote";
    }
    if (request instanceof AppendEntriesRequest append) {
      return isHeartbeat(append) ? "Heartbeat" : "AppendEntries";
    }
    return method;
  }

  static boolean isHeartbeat(AppendEntriesRequest append) {
    return append.getEntriesCount() == 0 && !PendingProbes.isProbe(append);
  }

  @Override
  public @Nullable RpcDetail detail(Object message) {
    RpcDetail.Builder detail = RpcDetail.newBuilder();
    if (message instanceof AppendEntriesRequest m) {
      detail
          .setTerm(m.getTerm())
          .setPreviousIndex(m.getPrevLogIndex())
          .setPreviousTerm(m.getPrevLogTerm())
          .setEntries(m.getEntriesCount())
          .setCommitted(m.getCommittedIndex())
          .setLastIndex(m.getPrevLogIndex() + m.getEntriesCount());
      for (int i = 0; i < m.getEntriesCount(); i++) {
        long term = m.getEntries(i).getTerm();
        if (i == 0 || term != m.getEntries(i - 1).getTerm()) {
          detail.addTerms(run(m.getPrevLogIndex() + i + 1, term));
        }
      }
    } else if (message instanceof RequestVoteRequest m) {
      detail
          .setTerm(m.getTerm())
          .setLastIndex(m.getLastLogIndex())
          .setPreviousTerm(m.getLastLogTerm());
    } else if (message instanceof InstallSnapshotRequest m) {
      detail.setTerm(m.getTerm()).setLastIndex(m.getMeta().getLastIncludedIndex());
      detail.addTerms(run(detail.getLastIndex(), m.getMeta().getLastIncludedTerm()));
    } else if (message instanceof TimeoutNowRequest m) {
      detail.setTerm(m.getTerm());
    } else if (message instanceof AppendEntriesResponse m) {
      detail.setTerm(m.getTerm()).setSuccess(m.getSuccess()).setLastIndex(m.getLastLogIndex());
    } else if (message instanceof RequestVoteResponse m) {
      detail.setTerm(m.getTerm()).setGranted(m.getGranted());
    } else if (message instanceof InstallSnapshotResponse m) {
      detail.setTerm(m.getTerm()).setSuccess(m.getSuccess());
    } else if (message instanceof TimeoutNowResponse m) {
      detail.setTerm(m.getTerm()).setSuccess(m.getSuccess());
    } else if (message instanceof ReadIndexResponse m) {
      detail.setSuccess(m.getSuccess()).setCommitted(m.getIndex());
    } else {
      return null;
    }
    return detail.build();
  }

  private static TermRun run(long first, long term) {
    return TermRun.newBuilder().setFirst(first).setTerm(term).build();
  }
}
