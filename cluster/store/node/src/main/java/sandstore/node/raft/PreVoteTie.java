package sandstore.node.raft;

import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Breaks the tie when two nodes ask for pre-votes at the same time. Both would get them, become
 * candidates and split the vote. So the node with the later name gives way, unless its log is
 * newer. That is safe, because it equals a lost reply. The caller passes in the time, in
 * nanoseconds. Thread-safe.
 */
final class PreVoteTie {
  /** Short, because the rival may never get its replies. */
  private static final long WINDOW_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private static final Comparator<RequestVoteRequest> BY_LOG =
      Comparator.comparingLong(RequestVoteRequest::getLastLogTerm)
          .thenComparingLong(RequestVoteRequest::getLastLogIndex);

  private @Nullable RequestVoteRequest rival;
  private long rivalNanos;

  /** Records the request of a peer. */
  synchronized void onRequest(RequestVoteRequest request, long nowNanos) {
    if (request.getPreVote() && request.getServerId().compareTo(request.getPeerId()) < 0) {
      rival = request;
      rivalNanos = nowNanos;
    }
  }

  /** Whether this node ignores a reply to its own request. */
  synchronized boolean givesWay(RequestVoteRequest own, long nowNanos) {
    return own.getPreVote()
        && rival != null
        && nowNanos - rivalNanos < WINDOW_NANOS
        && rival.getTerm() == own.getTerm()
        && BY_LOG.compare(rival, own) >= 0;
  }
}
