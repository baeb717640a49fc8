// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.ProgramState;
import sandstore.ownraft.search.RunDirector.Tactic;

/**
 * Searches for the inputs after which a node votes a second time. It begins where a term has a
 * winner and a rival, because no node can enter a term as a candidate after a majority has refused
 * its pre-vote for that term. It visits the states that a node can reach within the term, the
 * nearest first, and lets the rival ask in each of them.
 */
record SecondVoteSearch(SearchGuide guide, HostedNode winner, String rival) {
  private static final int STATES = 8;
  private static final int STATES_IN_DOUBT = 24;

  /** Returns a branch that fails. */
  Optional<Simulation> tempt(Simulation run, String voter) throws InterruptedException {
    Set<ProgramState> seen = new HashSet<>(Set.of(run.node(voter).state()));
    Queue<Simulation> open = new ArrayDeque<>(List.of(run));
    while (!open.isEmpty()) {
      Simulation from = open.remove();
      for (RaftMove move : inputsOf(from, voter)) {
        RunDirector branch = RunDirector.withoutBranches(from.fork(), guide);
        branch.play(move);
        HostedNode node = branch.run().node(voter);
        if (node.term() == winner.term() && seen.add(node.state())) {
          open.add(branch.run().fork());
          ask(branch, voter);
        }
        if (branch.run().violation().isPresent()) {
          return Optional.of(branch.run());
        }
        if (seen.size() > (guide.doubtsVotes() ? STATES_IN_DOUBT : STATES)) {
          return Optional.empty();
        }
      }
    }
    return Optional.empty();
  }

  /** Its timer, a restart, and the newest message of each type from each node. */
  private List<RaftMove> inputsOf(Simulation run, String voter) {
    List<RaftMove> moves = new ArrayList<>();
    moves.add(
        RaftMove.on(
            run.node(voter).leads() ? RaftMove.Kind.HEARTBEAT : RaftMove.Kind.TIMEOUT, voter));
    if (guide.stage().includes(RaftStage.RESTART)) {
      moves.add(RaftMove.on(RaftMove.Kind.RESTART, voter));
    }
    for (ProgramMessage.Type type : ProgramMessage.Type.values()) {
      for (String sender : run.names()) {
        run.newest(type, sender, voter).ifPresent(sent -> moves.add(RaftMove.deliver(sent.name())));
      }
    }
    return moves;
  }

  /** If the voter grants the rival's request, the other nodes get it, too. */
  private void ask(RunDirector branch, String voter) throws InterruptedException {
    Optional<Simulation.Sent> request = branch.run().newest(ProgramMessage.Type.VOTE, rival, voter);
    if (request.isEmpty()) {
      return;
    }
    branch.play(RaftMove.deliver(request.get().name()));
    if (branch.run().lastStep().transition().vote().isPresent()) {
      branch.deliver(ProgramMessage.Type.VOTE_REPLY, voter, rival);
      branch.apply(Tactic.VOTE, rival, branch.run().names());
    }
  }
}
