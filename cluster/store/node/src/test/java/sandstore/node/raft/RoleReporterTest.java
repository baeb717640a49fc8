package sandstore.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeInternals;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import sandstore.proto.Event;
import sandstore.wire.NodeId;
import sandstore.wire.clock.ClusterClock;

/** The events about a node's role, as traces. */
class RoleReporterTest {
  private static final NodeId SELF = NodeId.of(1);
  private static final NodeId OTHER = NodeId.of(2);
  private static final NodeId THIRD = NodeId.of(3);

  private final List<String> reported = new ArrayList<>();
  private final RoleReporter roles =
      new RoleReporter(Peers.of(SELF), ClusterClock.REAL, this::record);

  private void record(Event.Builder e) {
    reported.add(
        switch (e.getKindCase()) {
          case RULE_APPLIED -> e.getRuleApplied().getRule();
          case ROLE_CHANGED ->
              ("%s in %d %s"
                      .formatted(
                          e.getRoleChanged().getRole(),
                          e.getRoleChanged().getTerm(),
                          e.getRoleChanged().getLeader()))
                  .strip();
          case LEADER_ELECTED ->
              "elected "
                  + e.getLeaderElected().getLeader()
                  + " in "
                  + e.getLeaderElected().getTerm();
          case LEADER_STEPPED ->
              "stepped from "
                  + e.getLeaderStepped().getTerm()
                  + ": "
                  + e.getLeaderStepped().getReason();
          case PRE_VOTE_STARTED -> "pre-vote for " + e.getPreVoteStarted().getTerm();
          case ELECTION_STARTED ->
              (e.getElectionStarted().getForced() ? "forced " : "")
                  + "election "
                  + e.getElectionStarted().getTerm();
          default -> e.getKindCase().name();
        });
  }

  private static LeaderChangeContext context(NodeId leader, long term) {
    return new LeaderChangeContext(Peers.of(leader), term, new Status());
  }

  private static NodeInternals.View view(State state, long term, PeerId leader) {
    return new NodeInternals.View(
        state, term, PeerId.emptyPeer(), leader, Peers.initial(List.of(SELF, OTHER, THIRD)));
  }

  @Test
  void aLeaderIsCaughtUpOnlyAfterTheFirstEntryOfItsOwnTerm() {
    for (long term = 1; term <= 2; term++) {
      roles.onCandidate(term);
      roles.onLeading(term);
      assertThat(roles.isCaughtUpLeader()).isFalse();
      roles.onLeaderStart(term);
      assertThat(roles.isCaughtUpLeader()).isTrue();
    }
  }

  @Test
  void anElection() {
    roles.preVoteSent(OTHER, 1);
    roles.preVoteSent(THIRD, 1);
    roles.preVoteSent(OTHER, 1);
    roles.preVoteSent(THIRD, 1);
    roles.onCandidate(1);
    roles.onLeading(1);
    roles.onLeading(1);
    roles.onLeaderStart(1);
    roles.onLeaderStop(new Status(RaftError.ERAFTTIMEDOUT, "Majority of the group dies: 2/3"));
    roles.onStartFollowing(context(OTHER, 2));
    assertThat(reported)
        .containsExactly(
            "pre-vote for 1",
            "pre-vote for 1",
            "election 1",
            "CANDIDATE in 1",
            "elected node1 in 1",
            "LEADER in 1 node1",
            "check-quorum",
            "stepped from 1: it hears no majority, 2 of 3 did not answer in time",
            "FOLLOWER in 1",
            "elected node2 in 2",
            "FOLLOWER in 2 node2");
  }

  /** After `elect` and `transfer`, the node has heard its leader a moment ago. */
  @Test
  void aRequestedElectionIsNotReportedAsATimeout() {
    roles.onStartFollowing(context(OTHER, 1));
    reported.clear();
    Status status =
        new Status(
            RaftError.ERAFTTIMEDOUT,
            "A follower's leader_id is reset to NULL as it begins to request_vote.");
    roles.onStopFollowing(new LeaderChangeContext(Peers.of(OTHER), 1, status));
    roles.onCandidate(2);
    assertThat(reported).containsExactly("election 2", "CANDIDATE in 2");
  }

  @Test
  void noEventQuotesALogLineOfJRaft() {
    for (RaftError code : RaftError.values()) {
      List<Event> events = new ArrayList<>();
      RoleReporter reporter =
          new RoleReporter(Peers.of(SELF), ClusterClock.REAL, event -> events.add(event.build()));
      Status status = new Status(code, "Leader receives higher term heartbeat_response from peer");
      reporter.onLeading(1);
      reporter.onLeaderStop(status);
      reporter.onStartFollowing(context(OTHER, 2));
      reporter.onStopFollowing(new LeaderChangeContext(Peers.of(OTHER), 2, status));
      assertThat(events).anyMatch(Event::hasLeaderStepped);
      assertThat(events.toString()).as(code.name()).doesNotContain("heartbeat_response");
    }
  }

  /** JRaft stops to lead when it hands over, and starts again in the same term. */
  @Test
  void aLeaderResumesAfterAFailedTransfer() {
    roles.onLeading(1);
    roles.onLeaderStop(new Status(RaftError.ETRANSFERLEADERSHIP, "handing over"));
    roles.onLeaderStart(1);
    roles.onLeaderStart(1);
    roles.onLeaderStop(new Status(RaftError.ERAFTTIMEDOUT, "Majority of the group dies: 2/3"));
    assertThat(reported)
        .containsExactly(
            "elected node1 in 1",
            "LEADER in 1 node1",
            "stepped from 1: it hands leadership over",
            "FOLLOWER in 1",
            "LEADER in 1 node1",
            "check-quorum",
            "stepped from 1: it hears no majority, 2 of 3 did not answer in time",
            "FOLLOWER in 1");
  }

  @Test
  void onlyTheNextElectionIsForced() {
    roles.forceNext();
    roles.onCandidate(1);
    roles.onCandidate(2);
    assertThat(reported)
        .containsExactly("forced election 1", "CANDIDATE in 1", "election 2", "CANDIDATE in 2");
  }

  /** The state machine's thread is behind: it reports the lost leader after the candidacy. */
  @Test
  void whatComesLateIsLeftOut() {
    roles.onStartFollowing(context(OTHER, 1));
    roles.onCandidate(2);
    roles.onStopFollowing(context(OTHER, 1));
    roles.onStartFollowing(context(OTHER, 1));
    assertThat(reported)
        .containsExactly(
            "elected node2 in 1",
            "FOLLOWER in 1 node2",
            "election 2",
            "CANDIDATE in 2",
            "elected node2 in 1");
  }

  @Test
  void aChangeWithoutCallbackIsReportedAtTheSecondPoll() {
    roles.onCandidate(3);
    NodeInternals.View stepped = view(State.STATE_FOLLOWER, 3, PeerId.emptyPeer());
    roles.compare(stepped);
    assertThat(reported).containsExactly("election 3", "CANDIDATE in 3");
    roles.compare(stepped);
    roles.compare(stepped);
    roles.compare(view(State.STATE_FOLLOWER, 2, PeerId.emptyPeer()));
    assertThat(reported).containsExactly("election 3", "CANDIDATE in 3", "FOLLOWER in 3");
  }

  @Test
  void aLearnerIsNoFollower() {
    Configuration six =
        Peers.initial(List.of(OTHER, THIRD, NodeId.of(4), NodeId.of(5), NodeId.of(6), SELF));
    NodeInternals.View view =
        new NodeInternals.View(State.STATE_FOLLOWER, 1, PeerId.emptyPeer(), Peers.of(OTHER), six);
    roles.compare(view);
    roles.compare(view);
    roles.onStopFollowing(context(OTHER, 1));
    assertThat(reported).containsExactly("LEARNER in 1 node2", "LEARNER in 1");
  }
}
