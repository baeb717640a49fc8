package sandstore.lab.view;

import sandstore.proto.Event;
import sandstore.proto.LeaderElected;
import sandstore.proto.Role;
import sandstore.proto.RoleChanged;
import sandstore.proto.VoteCast;
import sandstore.wire.NodeId;

/** Folds the events of terms, votes, roles and elections. */
final class RaftEventCases {
  private RaftEventCases() {}

  static void termAdvanced(ViewDraft view, NodeDraft node, Event event) {
    long term = event.getTermAdvanced().getTerm();
    node.advanceTerm(term);
    node.edit().setTerm(term); // even if it fell: ViewInvariants reports that
    view.elections.withdrawExcept(node.id, node.term());
  }

  static void voteCast(ViewDraft view, NodeDraft node, Event event) {
    VoteCast vote = event.getVoteCast();
    NodeId candidate = new NodeId(vote.getCandidate());
    node.advanceTerm(vote.getTerm());
    if (vote.getTerm() == node.term()) {
      node.edit().setVotedFor(candidate.name());
    }
    view.elections.voted(node.id, candidate, vote.getTerm());
    view.before()
        .node(candidate)
        .ifPresent(
            known -> view.elections.setMissingVoters(candidate, vote.getTerm(), known.voters()));
  }

  static void electionStarted(ViewDraft view, NodeDraft node, Event event) {
    long term = event.getElectionStarted().getTerm();
    node.advanceTerm(term);
    if (term == node.term() && !node.leads()) {
      node.setRole(Role.CANDIDATE);
      node.edit().clearLeader();
    }
    view.elections.withdrawExcept(node.id, term);
    view.elections.addCandidate(node.id, term);
    view.elections.setVoters(node.id, term, node.voters());
  }

  static void roleChanged(ViewDraft view, NodeDraft node, Event event) {
    RoleChanged change = event.getRoleChanged();
    Role role = change.getRole();
    node.advanceTerm(change.getTerm());
    boolean late = change.getTerm() != 0 && change.getTerm() < node.term();
    if (!late || !(ofOneTerm(role) || ofOneTerm(node.state().getRole()))) {
      node.setRole(role);
      node.edit().setLeader(node.leads() ? node.id.name() : change.getLeader());
    }
    if (role == Role.LEADER) {
      view.elections.won(node.id, change.getTerm());
      view.elections.setVoters(node.id, change.getTerm(), node.voters());
    } else if (role == Role.CANDIDATE) {
      view.elections.withdrawExcept(node.id, change.getTerm());
      view.elections.addCandidate(node.id, change.getTerm());
      view.elections.setVoters(node.id, change.getTerm(), node.voters());
    } else {
      view.elections.withdrawExcept(node.id, late ? node.term() : -1);
    }
  }

  /** These roles belong to one term. A late event from an earlier term must not change them. */
  private static boolean ofOneTerm(Role role) {
    return role == Role.LEADER || role == Role.CANDIDATE;
  }

  static void leaderElected(ViewDraft view, NodeDraft node, Event event) {
    LeaderElected elected = event.getLeaderElected();
    NodeId leader = new NodeId(elected.getLeader());
    node.advanceTerm(elected.getTerm());
    if (elected.getTerm() == node.term()) {
      node.edit().setLeader(leader.name());
    }
    view.elections.confirmWinner(leader, elected.getTerm());
  }

  static void leaderStepped(NodeDraft node, Event event) {
    node.advanceTerm(event.getLeaderStepped().getTerm());
    if (node.state().getRole() == Role.LEADER) {
      node.setRole(Role.FOLLOWER);
    } else if (node.state().getRole() == Role.PRIMARY) {
      node.setRole(Role.BACKUP);
    }
    if (node.state().getLeader().equals(node.id.name())) {
      node.edit().clearLeader();
    }
  }

  static void electionTimerReset(NodeDraft node, Event event) {
    // The node enters a higher term only when it has stored that term and reports it.
    if (!node.leads() && event.getElectionTimerReset().getTerm() == node.term()) {
      node.edit().setLeader(event.getElectionTimerReset().getBy());
    }
  }

  static void configurationChanged(NodeDraft node, Event event) {
    node.edit().clearVoters().addAllVoters(event.getConfigurationChanged().getVotersList());
    node.edit().clearLearners().addAllLearners(event.getConfigurationChanged().getLearnersList());
  }

  static void replicatorMoved(NodeDraft node, Event event) {
    if (node.leads()) {
      node.setReplicator(event.getReplicatorMoved());
    }
  }
}
