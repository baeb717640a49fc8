// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import java.util.List;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.ProgramState;
import sandstore.ownraft.paper.ObservedStep;
import sandstore.ownraft.paper.ReceivedReplies;
import sandstore.rules.PeerRole;

/**
 * Reduces states and deliveries to what the rules of Raft can distinguish: roles, and the order of
 * terms and indexes. Names and absolute numbers do not count. Equal situations get equal hashes, in
 * every process.
 */
final class Situation {
  private long hash;

  private Situation() {}

  /** The cluster, with each log compared to that of the newest leader or candidate. */
  static long ofCluster(Simulation run) {
    List<HostedNode> nodes = run.nodes();
    HostedNode newest = nodes.get(0);
    for (HostedNode node : nodes) {
      if (node.term() > newest.term()
          || (node.term() == newest.term() && rank(node) > rank(newest))) {
        newest = node;
      }
    }
    long sum = 0;
    for (HostedNode node : nodes) {
      int common = ProgramEntry.commonPrefix(node.log(), newest.log());
      sum +=
          new Situation()
              .with(rank(node))
              .order(node.term(), newest.term())
              .order(common, node.log().size())
              .order(node.log().size(), newest.log().size())
              .order(node.state().end().term(), newest.state().end().term())
              .flag(node.leads() && run.hasLed(node.name()))
              .hash;
    }
    return new Situation()
        .with(sum)
        .flag(newest.state().end().term() == newest.term())
        .flag(run.committed().isEmpty())
        .order(run.committed().size(), newest.log().size())
        .hash;
  }

  /** A node that has voted for the winner of an election, or the winner itself. */
  static long ofVoter(HostedNode winner, HostedNode voter) {
    int common = ProgramEntry.commonPrefix(voter.log(), winner.log());
    return new Situation()
        .with(rank(voter))
        .order(common, voter.log().size())
        .distance(winner.log().size(), common)
        .hash;
  }

  /** What the receiver would have to decide if the message arrived now. */
  static long ofDelivery(Simulation run, Simulation.Sent sent) {
    ProgramMessage message = sent.message();
    HostedNode node = run.node(message.to());
    ObservedStep origin = run.originOf(sent);
    Situation situation =
        new Situation()
            .with(message.type().name().hashCode())
            .with(rank(node))
            .order(message.term(), node.term())
            .flag(message.accepted())
            .flag(origin.isPreVote(message));
    switch (message.type()) {
      case VOTE -> situation.addVote(node, message);
      case APPEND -> situation.addAppend(node, message);
      case VOTE_REPLY, APPEND_REPLY -> situation.addReply(run, message, origin);
    }
    if (message.type() == ProgramMessage.Type.APPEND) {
      situation.addConflict(run.node(message.from()), node, message);
    }
    return situation.hash;
  }

  private void addVote(HostedNode node, ProgramMessage request) {
    ProgramState state = node.state();
    flag(state.votedFor().isEmpty())
        .flag(state.votedFor().equals(request.from()))
        .flag(node.leader().isEmpty())
        .order(request.position().term(), state.end().term())
        .distance(request.position().index(), state.log().size());
  }

  private void addAppend(HostedNode node, ProgramMessage request) {
    List<ProgramEntry> log = node.log();
    long previous = request.position().index();
    long term = node.state().termAt(previous);
    order(previous, log.size())
        .order(term, request.position().term())
        .flag(request.leaderCommit() > node.committed());
    if (term == request.position().term() && request.term() >= node.term()) {
      int equal =
          ProgramEntry.commonPrefix(log.subList((int) previous, log.size()), request.entries());
      flag(equal == 0)
          .distance(request.entries().size(), equal)
          .order(previous + equal, log.size())
          .order(request.lastIndex(), log.size())
          .flag(request.leaderCommit() > request.lastIndex())
          .flag(node.committed() > request.lastIndex())
          .flag(node.state().end().term() == request.term());
    }
  }

  private void addReply(Simulation run, ProgramMessage reply, ObservedStep origin) {
    HostedNode node = run.node(reply.to());
    ObservedStep last = run.lastStepOf(node.name());
    ProgramMessage request = origin.transition().input().message();
    if (last == null || request == null) {
      return;
    }
    ReceivedReplies replies = last.replies();
    with(node.nodes().size()).flag(request.term() == reply.term());
    if (reply.type() == ProgramMessage.Type.VOTE_REPLY) {
      with(replies.votes().size())
          .flag(replies.votes().contains(reply.from()))
          .flag(replies.confirmed().isEmpty());
    } else if (node.leads() && reply.term() <= node.term()) {
      order(request.lastIndex(), replies.confirmedBy(reply.from()))
          .order(request.lastIndex(), node.log().size())
          .flag(request.lastIndex() > node.committed())
          .flag(node.state().termAt(request.lastIndex()) == node.term())
          .flag(node.state().end().term() == node.term());
      addConflict(node, run.node(reply.from()), request);
    }
  }

  /** Where a follower's log contradicts that of its leader, if it does. */
  private void addConflict(HostedNode leader, HostedNode follower, ProgramMessage request) {
    if (leader.leads() && request.term() == leader.term()) {
      int common = ProgramEntry.commonPrefix(leader.log(), follower.log());
      if (common < follower.log().size()) {
        distance(request.position().index(), common)
            .flag(leader.state().termAt(common + 1L) == leader.term());
      }
    }
  }

  private static int rank(HostedNode node) {
    return node.leads() ? 2 : node.role() == PeerRole.CANDIDATE ? 1 : 0;
  }

  private Situation order(long one, long other) {
    return with(Long.compare(one, other));
  }

  /** Also distinguishes a difference of one from a larger one. */
  private Situation distance(long one, long other) {
    return with(Math.max(-2, Math.min(2, one - other)));
  }

  private Situation flag(boolean value) {
    return with(value ? 1 : 0);
  }

  private Situation with(long value) {
    hash = Long.rotateLeft((hash + value + 3) * 0x9E3779B97F4A7C15L, 29);
    return this;
  }
}
