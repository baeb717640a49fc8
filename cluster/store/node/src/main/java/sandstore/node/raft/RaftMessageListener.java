package sandstore.node.raft;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.google.protobuf.Message;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import sandstore.wire.NodeId;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.clock.RealTime;

/**
 * Derives roles and replication progress from Raft's messages, because JRaft's callbacks report too
 * little. No method blocks.
 */
final class RaftMessageListener {
  private final RoleReporter roles;
  private final ReplicationProgress replication;
  private final Runnable preVoteGranted;
  private final Runnable onActivity;
  private final Runnable beforeSend;
  private final ClusterClock clock;
  private final AtomicLong readIndex = new AtomicLong();
  private final PreVoteTie tie = new PreVoteTie();
  private final Map<NodeId, Long> fetchedAt = new ConcurrentHashMap<>();

  /**
   * @param preVoteGranted runs when this node grants a pre-vote
   * @param onActivity runs for each request and reply, except for heartbeats at normal speed
   * @param beforeSend runs before this node sends a request
   */
  RaftMessageListener(
      RoleReporter roles,
      ReplicationProgress replication,
      Runnable preVoteGranted,
      Runnable onActivity,
      Runnable beforeSend,
      ClusterClock clock) {
    this.beforeSend = beforeSend;
    this.clock = clock;
    this.onActivity = onActivity;
    this.roles = roles;
    this.replication = replication;
    this.preVoteGranted = preVoteGranted;
  }

  void onSendRequest(NodeId to, Message request) {
    beforeSend.run();
    if (request instanceof RequestVoteRequest vote && vote.getPreVote()) {
      roles.preVoteSent(to, vote.getTerm());
    } else if (request instanceof AppendEntriesRequest append) {

      roles.onLeading(append.getTerm());
    }
  }

  private void noteActivity(Message request) {
    if (!(request instanceof AppendEntriesRequest append && RaftRpcDescriber.isHeartbeat(append))
        || !clock.state().isNormal()) {
      onActivity.run();
    }
  }

  void onReply(Message request, Message reply) {
    noteActivity(request);
    if (request instanceof AppendEntriesRequest append
        && reply instanceof AppendEntriesResponse answer) {
      replication.answered(append, answer);
    } else if (reply instanceof ReadIndexResponse read && read.getSuccess()) {
      readIndex.accumulateAndGet(read.getIndex(), Math::max);
    }
  }

  /** The highest index that a leader has confirmed for a read of this node; 0 if none. */
  long confirmedReadIndex() {
    return readIndex.get();
  }

  @RealTime("the time of a fetch only orders it after a request")
  void onRequest(NodeId from, Message request) {
    noteActivity(request);
    if (request instanceof AppendEntriesRequest append) {
      roles.onLeaderContact(from, append.getTerm());
    } else if (request instanceof RequestVoteRequest vote) {
      tie.onRequest(vote, clock.nanos());
    } else if (request instanceof GetFileRequest) {
      fetchedAt.put(from, System.nanoTime());
    }
  }

  /** The reply as JRaft must see it: without the pre-vote if this node gives way to another. */
  Message afterTieBreak(Message request, Message reply) {
    return request instanceof RequestVoteRequest vote
            && reply instanceof RequestVoteResponse answer
            && tie.givesWay(vote, clock.nanos())
        ? answer.toBuilder().setGranted(false).build()
        : reply;
  }

  /** Whether the peer has requested a piece of a snapshot since this {@link System#nanoTime}. */
  boolean hasFetchedSince(NodeId peer, long since) {
    Long at = fetchedAt.get(peer);
    return at != null && at - since > 0;
  }

  void onSendReply(Message request, Message reply) {
    if (request instanceof RequestVoteRequest vote
        && vote.getPreVote()
        && reply instanceof RequestVoteResponse answer
        && answer.getGranted()) {
      preVoteGranted.run();
    }
  }
}
