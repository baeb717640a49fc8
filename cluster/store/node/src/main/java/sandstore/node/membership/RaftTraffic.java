package sandstore.node.membership;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import sandstore.wire.NodeId;

/**
 * Finds the peers whose Raft heartbeats make membership heartbeats unnecessary. The caller passes
 * in the time, in milliseconds. Thread-safe.
 */
final class RaftTraffic {
  /**
   * After a start or an election, peers first check each other's claims for this many intervals.
   */
  private static final int STEADY_INTERVALS = 12;

  private record Run(long first, long last) {}

  private final long intervalMillis;
  private final Map<NodeId, Run> runs = new ConcurrentHashMap<>();

  /**
   * @param intervalMillis between two membership heartbeats; Raft's are more frequent
   */
  RaftTraffic(long intervalMillis) {
    this.intervalMillis = intervalMillis;
  }

  /** A Raft heartbeat of the peer has arrived, or its reply to one. */
  void record(NodeId peer, long nowMillis) {
    Run run = runs.get(peer);
    long first =
        run != null && nowMillis - run.last() <= 2 * intervalMillis ? run.first() : nowMillis;
    runs.put(peer, new Run(first, nowMillis));
  }

  /** Whether they have arrived without a gap for some seconds, until now. */
  boolean isSteady(NodeId peer, long nowMillis) {
    Run run = runs.get(peer);
    return run != null
        && nowMillis - run.last() <= intervalMillis
        && run.last() - run.first() >= STEADY_INTERVALS * intervalMillis;
  }
}
