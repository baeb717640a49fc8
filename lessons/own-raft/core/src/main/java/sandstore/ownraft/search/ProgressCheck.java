// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.ownraft.contract.Transition;
import sandstore.rules.LogPosition;
import sandstore.rules.PeerRole;

/**
 * Ends the faults of a run, and checks that the cluster recovers on a {@link ReliableNetwork}.
 * Heartbeats alone must bring the followers up to date, because a new write would hide a stall.
 * Then a new write must reach them, too.
 *
 * <p>The check allows what a correct Raft may do:
 *
 * <ul>
 *   <li>A leader goes back or forward by only one entry in each heartbeat interval.
 *   <li>A leader that has lived through the faults steps down because of them (thesis 6.2).
 *   <li>A follower ignores candidates until its own timer has expired (thesis 4.2.3).
 *   <li>Entries of earlier terms remain uncommitted until the leader has one of its own.
 * </ul>
 */
final class ProgressCheck {
  /** One ends the node's trust in a leader, one learns the newest term, and one wins. */
  private static final int TIMEOUTS_PER_NODE = 3;

  private static final int SPARE_HEARTBEATS = 10;

  private final Simulation run;
  private final RaftStage stage;
  private final ReliableNetwork network;

  /** A check that exceeds the allowance of its {@link ReliableNetwork} has no verdict. */
  ProgressCheck(Simulation run, RaftStage stage, OptionalLong allowance) {
    this.run = run;
    this.stage = stage;
    network = new ReliableNetwork(run, stage, allowance);
  }

  /** Continues the run until it has recovered or failed. */
  void play() throws InterruptedException {
    Optional<String> survivor = leader();
    if (survivor.isPresent() && leadsToTheEnd(survivor.get(), 0)) {
      return;
    }
    Optional<String> elected = elect();
    if (elected.isPresent()
        && !leadsToTheEnd(elected.get(), longestLease())
        && !network.withheldReply()) {
      network.fail(elected.get() + " stopped leading");
    }
  }

  /** Returns the leader of the newest term. If none is elected, the run fails. */
  Optional<String> elect() throws InterruptedException {
    int timeouts = TIMEOUTS_PER_NODE * run.names().size();
    for (int i = 0; i < timeouts && leader().isEmpty() && network.isRunning(); i++) {
      // A deposed leader has no election timer. It must learn the term from a message.
      for (String node : run.names()) {
        network.play(RaftMove.Kind.HEARTBEAT, node);
      }
      network.play(RaftMove.Kind.TIMEOUT, candidate(i));
    }
    if (leader().isEmpty()) {
      network.fail(
          "no node became leader of the newest term, after " + timeouts + " election timeouts");
    }
    return leader();
  }

  /** The nodes take turns, those with newer logs first. */
  private String candidate(int turn) {
    Comparator<LogPosition> age =
        Comparator.comparingLong(LogPosition::term).thenComparingLong(LogPosition::index);
    return run.running().stream()
        .sorted(Comparator.comparing(node -> node.state().end(), age.reversed()))
        .toList()
        .get(turn % run.running().size())
        .name();
  }

  private Optional<String> leader() {
    long term = run.running().stream().mapToLong(HostedNode::term).max().orElseThrow();
    return run.running().stream()
        .filter(node -> node.leads() && node.term() == term)
        .map(HostedNode::name)
        .findFirst();
  }

  /**
   * The most heartbeats after which a leader of this run has stepped down by itself. Without
   * faults, a leader must last for as many.
   */
  private int longestLease() {
    Multiset<Long> heartbeats = HashMultiset.create();
    int longest = 0;
    for (Simulation.Played step : run.steps()) {
      Transition transition = step.transition();
      if (step.move().kind() == RaftMove.Kind.HEARTBEAT) {
        int count = 1 + heartbeats.add(transition.before().term(), 1);
        longest = transition.after().leads() ? longest : Math.max(longest, count);
      }
    }
    return longest;
  }

  /**
   * Checks the replication without and with a new write, with so many heartbeats in between. False
   * if the leader steps down.
   */
  private boolean leadsToTheEnd(String leader, int heartbeats) throws InterruptedException {
    replicate(leader, 0);
    for (int i = 0; i < heartbeats && isLeading(leader); i++) {
      network.play(RaftMove.Kind.HEARTBEAT, leader);
    }
    if (stage.includes(RaftStage.REPLICATION) && isLeading(leader)) {
      replicate(leader, propose(leader));
    }
    return run.node(leader).leads();
  }

  private boolean isLeading(String leader) {
    return network.isRunning() && run.node(leader).leads();
  }

  /** Returns the id of the write. */
  private long propose(String leader) throws InterruptedException {
    return network.play(RaftMove.Kind.PROPOSE, leader).getFirst().transition().input().id();
  }

  /** Sends heartbeats until all nodes are up to date, and have this write; 0 is no write. */
  private void replicate(String leader, long write) throws InterruptedException {
    int heartbeats = SPARE_HEARTBEATS + 3 * run.node(leader).log().size();
    for (int i = 0; isLeading(leader); i++) {
      List<HostedNode> before = run.running();
      List<Simulation.Played> round = network.play(RaftMove.Kind.HEARTBEAT, leader);
      HostedNode node = run.node(leader);
      Optional<String> problem = problemOfRoles(node, round).or(() -> problemOfLogs(node, write));
      if (problem.isEmpty() || !node.leads()) {
        return;
      }
      if (i == heartbeats || before.equals(run.running())) {
        network.fail(problem.get());
      }
    }
  }

  private Optional<String> problemOfRoles(HostedNode leader, List<Simulation.Played> round) {
    for (HostedNode node : followersOf(leader)) {
      if (round.stream()
          .map(Simulation.Played::transition)
          .noneMatch(step -> step.node().equals(node.name()) && step.heardLeader())) {
        return Optional.of(
            "a heartbeat of the leader %1$s brings %2$s no AppendEntries of its term, so %2$s would time out"
                .formatted(leader.name(), node.name()));
      }
      if (node.role() != PeerRole.FOLLOWER) {
        return Optional.of(
            node.name() + " does not become a follower of the leader " + leader.name());
      }
    }
    return Optional.empty();
  }

  private Optional<String> problemOfLogs(HostedNode leader, long write) {
    if (!stage.includes(RaftStage.REPLICATION)) {
      return Optional.empty();
    }
    int index =
        write == 0
            ? leader.log().size()
            : 1 + leader.log().indexOf(new ProgramEntry(leader.term(), write));
    if (write != 0 && index == 0) {
      return Optional.of(
          "the leader %s does not append write %s with its term %s"
              .formatted(leader.name(), write, leader.term()));
    }
    for (HostedNode node : followersOf(leader)) {
      int common = ProgramEntry.commonPrefix(node.log(), leader.log());
      if (common < index) {
        return Optional.of(
            "%s never stores entry %s of the leader %s"
                .formatted(node.name(), common + 1, leader.name()));
      }
    }
    if (!stage.includes(RaftStage.COMMIT) || leader.state().termAt(index) != leader.term()) {
      return Optional.empty();
    }
    return Stream.concat(Stream.of(leader), followersOf(leader).stream())
        .filter(node -> node.committed() < index)
        .findFirst()
        .map(node ->
            node.name() + " never commits entry " + index + ", which all running nodes have");
  }

  private List<HostedNode> followersOf(HostedNode leader) {
    return run.running().stream().filter(node -> !node.name().equals(leader.name())).toList();
  }
}
