package sandstore.node.membership;

import java.util.List;
import java.util.Optional;
import sandstore.proto.HeartbeatRequest;
import sandstore.proto.Member;
import sandstore.wire.NodeId;

/**
 * The members as the leader sees them. Fifteen nodes have 105 pairs, so learners exchange
 * heartbeats only with the leader. For the other pairs with a learner, both nodes rely on this
 * report. It outlasts an election, so a learner that is cut off suspects these peers some seconds
 * later. When it expires, for example in a minority, all pairs exchange heartbeats again.
 *
 * @param state from a heartbeat of the leader, or from its reply to one
 */
record LeaderReport(HeartbeatRequest state, long expiresMillis) {
  static final LeaderReport NONE =
      new LeaderReport(HeartbeatRequest.getDefaultInstance(), Long.MIN_VALUE);

  /** Whether one of the two is a learner, and the peer is not the leader. */
  boolean covers(NodeId self, NodeId peer) {
    List<String> learners = state.getLearnersList();
    return !state.getNode().equals(peer.name())
        && (learners.contains(self.name()) || learners.contains(peer.name()));
  }

  /** The leader's view of the peer; empty if {@code self} must send its own heartbeats to it. */
  Optional<Member> about(NodeId self, NodeId peer, long nowMillis) {
    if (nowMillis > expiresMillis || !covers(self, peer)) {
      return Optional.empty();
    }
    for (Member member : state.getMembersList()) {
      if (member.getNode().equals(peer.name())) {
        return Optional.of(member);
      }
    }
    return Optional.empty();
  }
}
