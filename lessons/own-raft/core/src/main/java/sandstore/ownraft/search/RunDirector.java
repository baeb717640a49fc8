// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.paper.ObservedStep;

/**
 * Steers a run with tactics, such as "elect node1 with the vote of node2". A tactic reacts to the
 * messages that the program sends, so it fits any Raft.
 *
 * <p>The director also tries side branches. If one breaks a property, that branch becomes the run.
 */
final class RunDirector {
  private static final int MAX_TIMEOUTS = 4;
  private static final int SPARE_ROUNDS = 4;
  private static final int MAX_DELAYED = 40;
  private static final int MAX_SCANNED = 150;

  /** Each tactic has one acting node and any number of peers. */
  enum Tactic {
    /** The node times out, and wins its pre-vote if it has one. */
    TIMEOUT,
    /** The peers get the node's RequestVote, and their replies are delayed. */
    ASK,
    /** The peers get the node's RequestVote, and it gets their replies. */
    VOTE,
    /** The node times out until its term is above those of the peers, and they vote. */
    ELECT,
    /** The leader gets a write. */
    PROPOSE,
    /** The leader sends a heartbeat, and gets the replies of the peers. */
    HEARTBEAT,
    /** The leader copies its log to the peers, and their last replies are delayed. */
    COPY,
    /** The leader copies its log to the peers, and gets all replies. */
    REPLICATE,
    /** The leader gets the last reply of each peer again, and sends a heartbeat that is delayed. */
    DUPLICATE,
    /** The node crashes and starts. */
    RESTART,
    /** The node ends, so the others must make progress without it. */
    KILL
  }

  private final SearchGuide guide;
  private final boolean branches;
  private Simulation run;

  RunDirector(Simulation run, SearchGuide guide) {
    this(run, guide, true);
  }

  private RunDirector(Simulation run, SearchGuide guide, boolean branches) {
    this.run = run;
    this.guide = guide;
    this.branches = branches;
  }

  static RunDirector withoutBranches(Simulation run, SearchGuide guide) {
    return new RunDirector(run, guide, false);
  }

  Simulation run() {
    return run;
  }

  void apply(Tactic tactic, String node, List<String> peers) throws InterruptedException {
    switch (tactic) {
      case TIMEOUT -> startElection(node);
      case PROPOSE -> play(RaftMove.on(RaftMove.Kind.PROPOSE, node));
      case HEARTBEAT -> play(RaftMove.on(RaftMove.Kind.HEARTBEAT, node));
      case RESTART -> play(RaftMove.on(RaftMove.Kind.RESTART, node));
      case KILL -> play(RaftMove.on(RaftMove.Kind.KILL, node));
      case ELECT -> outbid(node, peers);
      case ASK, VOTE, COPY, REPLICATE, DUPLICATE -> {}
    }
    for (String peer : peers) {
      switch (tactic) {
        case ASK -> deliver(ProgramMessage.Type.VOTE, node, peer);
        case VOTE, ELECT -> {
          deliver(ProgramMessage.Type.VOTE, node, peer);
          deliver(ProgramMessage.Type.VOTE_REPLY, peer, node);
        }
        case HEARTBEAT -> {
          deliver(ProgramMessage.Type.APPEND, node, peer);
          deliver(ProgramMessage.Type.APPEND_REPLY, peer, node);
        }
        case DUPLICATE -> duplicateReply(node, peer);
        case COPY -> copyLog(node, peer, run.node(node).log().size());
        case REPLICATE -> {
          copyLog(node, peer, run.node(node).log().size());
          deliver(ProgramMessage.Type.APPEND_REPLY, peer, node);
        }
        case TIMEOUT, PROPOSE, RESTART, KILL -> {}
      }
    }
  }

  private void startElection(String node) throws InterruptedException {
    long term = run.node(node).term();
    play(RaftMove.on(RaftMove.Kind.TIMEOUT, node));
    ObservedStep timeout = run.lastStepOf(node);
    if (timeout == null || !timeout.startsPreVote()) {
      return;
    }
    // A peer with a higher term ends the pre-vote, so it is asked last.
    List<String> peers = new ArrayList<>(run.names());
    peers.sort(Comparator.comparingLong(peer -> run.node(peer).term()));
    for (String peer : peers) {
      if (!peer.equals(node) && run.node(node).term() == term) {
        // A follower may refuse pre-votes until its own timer has expired.
        if (!run.node(peer).leader().isEmpty()) {
          play(RaftMove.on(RaftMove.Kind.TIMEOUT, peer));
        }
        deliver(ProgramMessage.Type.VOTE, node, peer);
        deliver(ProgramMessage.Type.VOTE_REPLY, peer, node);
      }
    }
  }

  private void outbid(String node, List<String> voters) throws InterruptedException {
    // A RequestVote deposes an old leader, and leaves its log unchanged.
    Optional<Simulation.Sent> newer =
        run.newestMatch(sent ->
            sent.name().type() == ProgramMessage.Type.VOTE
                && sent.name().to().equals(node)
                && sent.message().term() > run.node(node).term()
                && !run.originOf(sent).startsPreVote());
    if (newer.isPresent()) {
      play(RaftMove.deliver(newer.get().name()));
    }
    long highest = voters.stream().mapToLong(voter -> run.node(voter).term()).max().orElse(0);
    raiseTerm(node, Math.max(highest, run.node(node).term()) + 1);
  }

  /** Both nodes become candidates of one new term, and the first one gets the votes. */
  void contest(String node, String rival, List<String> voters) throws InterruptedException {
    long term = run.nodes().stream().mapToLong(HostedNode::term).max().orElseThrow() + 1;
    raiseTerm(rival, term);
    raiseTerm(node, term);
    apply(Tactic.VOTE, node, voters);
  }

  /** The node times out until it is in this term. */
  void raiseTerm(String node, long term) throws InterruptedException {
    for (int i = 0; i < MAX_TIMEOUTS && run.node(node).term() < term; i++) {
      startElection(node);
    }
  }

  /** Ends when the peer has so many of the leader's entries, or when a round changes nothing. */
  void copyLog(String leader, String peer, int entries) throws InterruptedException {
    int rounds = SPARE_ROUNDS + 2 * run.node(leader).log().size();
    for (int idle = 0; rounds > 0 && idle < 2 && run.node(leader).leads(); rounds--) {
      List<HostedNode> before = run.nodes();
      if (waiting(ProgramMessage.Type.APPEND, leader, peer)
          .filter(sent -> sent.message().term() == run.node(leader).term())
          .isEmpty()) {
        play(RaftMove.on(RaftMove.Kind.HEARTBEAT, leader));
      }
      deliver(ProgramMessage.Type.APPEND, leader, peer);
      if (ProgramEntry.commonPrefix(run.node(leader).log(), run.node(peer).log()) >= entries) {
        return;
      }
      deliver(ProgramMessage.Type.APPEND_REPLY, peer, leader);
      idle = before.equals(run.nodes()) ? idle + 1 : 0;
    }
  }

  private void duplicateReply(String leader, String peer) throws InterruptedException {
    Optional<Simulation.Sent> reply = run.newest(ProgramMessage.Type.APPEND_REPLY, peer, leader);
    if (reply.isPresent()) {
      play(RaftMove.deliver(reply.get().name()));
    }
    play(RaftMove.on(RaftMove.Kind.HEARTBEAT, leader));
  }

  private Optional<Simulation.Sent> waiting(ProgramMessage.Type type, String from, String to) {
    return run.newest(type, from, to).filter(run::isWaiting);
  }

  /** Delivers the newest such message, if it still waits. */
  void deliver(ProgramMessage.Type type, String from, String to) throws InterruptedException {
    Optional<Simulation.Sent> message = waiting(type, from, to);
    if (message.isPresent()) {
      play(RaftMove.deliver(message.get().name()));
    }
  }

  /** Plays a move, and then searches in side branches for harm that it has made possible. */
  void play(RaftMove move) throws InterruptedException {
    Optional<SearchGuide.Visit> visit = guide.play(run, move);
    if (branches && visit.isPresent()) {
      run = HarmSearch.after(run, visit.get(), guide).orElse(run);
    }
  }

  /**
   * Delivers each earlier message to the node, late or for a second time, in a side branch of its
   * own.
   */
  void tryDelayedMessages(String node) throws InterruptedException {
    Set<String> tried = new HashSet<>();
    for (Simulation.Sent sent : run.network()) {
      if (sent.name().to().equals(node)
          && tried.size() < MAX_DELAYED
          && tried.add(sent.message().json())) {
        tryDelivery(sent);
      }
    }
  }

  /**
   * Tries the messages of the last step and those to its node in side branches, if that is a rare
   * situation.
   */
  void tryRareDeliveries() throws InterruptedException {
    Simulation.Played last = run.lastStep();
    List<Simulation.Sent> network = run.network();
    for (Simulation.Sent sent :
        network.subList(Math.max(0, network.size() - MAX_SCANNED), network.size())) {
      if ((sent.step() == last.number() || sent.name().to().equals(last.move().node()))
          && guide.isRare(run, sent)) {
        tryDelivery(sent);
      }
    }
  }

  private void tryDelivery(Simulation.Sent sent) throws InterruptedException {
    if (!guide.stage().tests(run, sent)) {
      return;
    }
    RunDirector branch = new RunDirector(run.fork(), guide);
    branch.play(RaftMove.deliver(sent.name()));
    for (Simulation.Sent reply : branch.run.lastStep().sent()) {
      if (reply.name().type().isReply() && guide.isRare(branch.run, reply)) {
        branch.play(RaftMove.deliver(reply.name()));
      }
    }

    if (branch.run.violation().isPresent()) {
      run = branch.run;
    }
  }
}
