// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.rules.LogPosition;
import sandstore.rules.PeerRole;

/**
 * Ends the faults of a run, and checks that the cluster recovers. Messages that are still waiting
 * are lost, and every later message arrives in order, except a copy of one that is still on its
 * way. Killed nodes remain down.
 *
 * <p>The limits allow the slowest correct Raft, which goes back or forward by one entry in each
 * heartbeat interval.
 */
final class ProgressCheck {
  private static final int MAX_MESSAGES = 3_000;
  private static final int MESSAGES_PER_ENTRY = 20;
  private static final int SPARE_HEARTBEATS = 10;

  private final Simulation run;
  private final RaftStage stage;

  /** The nodes that have heard the leader since its last heartbeat. */
  private final Set<String> reached = new HashSet<>();

  ProgressCheck(Simulation run, RaftStage stage) {
    this.run = run;
    this.stage = stage;
  }

  /** Continues the run until it has recovered or failed. */
  void play() throws InterruptedException {
    int timeouts = 2 * run.names().size();
    for (int i = 0; i < timeouts && leader().isEmpty(); i++) {
      // A deposed leader has no election timer. It must learn the term from a message.
      for (String node : run.names()) {
        playAndDeliver(RaftMove.Kind.HEARTBEAT, node);
      }
      playAndDeliver(RaftMove.Kind.TIMEOUT, candidate(i));
    }
    Optional<String> leader = leader();
    if (leader.isEmpty()) {
      fail("no node became leader of the newest term, after " + timeouts + " election timeouts");
    } else if (replicate(leader.get(), 0) && stage.includes(RaftStage.REPLICATION)) {
      var unused =
          replicate(
              leader.get(),
              playAndDeliver(RaftMove.Kind.PROPOSE, leader.get())
                  .map(step -> step.transition().input().id())
                  .orElse(0L));
    }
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

  /** Sends heartbeats until all nodes follow the leader and have this write; 0 is no write. */
  private boolean replicate(String leader, long write) throws InterruptedException {
    int heartbeats = SPARE_HEARTBEATS + 3 * run.node(leader).log().size();
    for (int i = 0; run.violation().isEmpty(); i++) {
      List<HostedNode> before = run.running();
      reached.clear();
      playAndDeliver(RaftMove.Kind.HEARTBEAT, leader);
      Optional<String> problem = problem(run.node(leader), write);
      if (problem.isEmpty()) {
        return true;
      }
      if (i == heartbeats || before.equals(run.running())) {
        fail(problem.get());
      }
    }
    return false;
  }

  private Optional<String> problem(HostedNode leader, long write) {
    if (!leader.leads()) {
      return Optional.of(leader.name() + " stopped leading");
    }
    List<HostedNode> followers =
        run.running().stream().filter(node -> !node.name().equals(leader.name())).toList();
    for (HostedNode node : followers) {
      if (!reached.contains(node.name())) {
        return Optional.of(
            "a heartbeat of the leader "
                + leader.name()
                + " brings "
                + node.name()
                + " no AppendEntries of its term, so "
                + node.name()
                + " would time out");
      }
      if (node.role() != PeerRole.FOLLOWER) {
        return Optional.of(
            node.name() + " does not become a follower of the leader " + leader.name());
      }
    }
    return write == 0 ? Optional.empty() : problemOfWrite(leader, followers, write);
  }

  private Optional<String> problemOfWrite(
      HostedNode leader, List<HostedNode> followers, long write) {
    int index = 1 + leader.log().indexOf(new ProgramEntry(leader.term(), write));
    if (index == 0) {
      return Optional.of(
          "the leader "
              + leader.name()
              + " does not append write "
              + write
              + " with its term "
              + leader.term());
    }
    for (HostedNode node : followers) {
      int common = ProgramEntry.commonPrefix(node.log(), leader.log());
      if (common < index) {
        return Optional.of(
            node.name()
                + " never stores entry "
                + (common + 1)
                + " of the leader "
                + leader.name());
      }
    }
    return Stream.concat(Stream.of(leader), followers.stream())
        .filter(node -> stage.includes(RaftStage.COMMIT) && node.committed() < index)
        .findFirst()
        .map(node ->
            node.name() + " never commits entry " + index + ", which all running nodes have");
  }

  private Optional<Simulation.Played> playAndDeliver(RaftMove.Kind kind, String node)
      throws InterruptedException {
    int limit = MAX_MESSAGES + MESSAGES_PER_ENTRY * run.longestLog();
    Map<String, Simulation.Sent> onTheirWay = new LinkedHashMap<>();
    Optional<Simulation.Played> first = run.play(RaftMove.on(kind, node));
    first.ifPresent(step -> send(step, onTheirWay));
    for (int delivered = 0; !onTheirWay.isEmpty() && run.violation().isEmpty(); delivered++) {
      Simulation.Sent next = onTheirWay.values().iterator().next();
      onTheirWay.remove(next.message().json());
      if (delivered == limit) {
        fail(
            "the nodes answer each other without end: one input caused more than "
                + MAX_MESSAGES
                + " messages");
      } else if (stage.tests(run, next)) {
        run.play(RaftMove.deliver(next.name())).ifPresent(step -> send(step, onTheirWay));
      }
    }
    return first;
  }

  private void send(Simulation.Played step, Map<String, Simulation.Sent> onTheirWay) {
    if (step.transition().heardLeader()) {
      reached.add(step.move().node());
    }
    step.sent().forEach(sent -> onTheirWay.putIfAbsent(sent.message().json(), sent));
  }

  private void fail(String facts) {
    run.fail(
        RaftProperty.PROGRESS,
        (run.running().size() < run.names().size()
                ? "a majority runs and gets all new messages, but "
                : "all new messages arrive, but ")
            + facts);
  }
}
