// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.search.RunDirector.Tactic;
import sandstore.rules.PeerRole;

/**
 * Continues a run with seeded actions. Each run draws its own weights, so that some runs have many
 * elections and others many duplicates.
 */
final class RandomRun {
  private static final int MAX_BURST = 11;
  private static final int RECENT_MESSAGES = 6;

  private enum Action {
    ELECTION,
    RIVAL_CANDIDATES,
    LATE_VOTES,
    TIMEOUT,
    PROPOSAL,
    REPLICATION,
    CONSEQUENCES,
    HEARTBEAT,
    RECENT_MESSAGE,
    ANY_MESSAGE,
    DUPLICATE,
    DELAYED_MESSAGES,
    RESTART
  }

  private final RunDirector director;
  private final Random random;

  /** Has each action as often as its weight. */
  private final List<Action> actions = new ArrayList<>();

  RandomRun(RunDirector director, RaftStage stage, Random random) {
    this.director = director;
    this.random = random;
    for (Action action : Action.values()) {
      int weight =
          switch (action) {
            case ELECTION -> 1 + random.nextInt(4);
            case PROPOSAL -> stage.includes(RaftStage.REPLICATION) ? 2 + random.nextInt(6) : 0;
            case RESTART -> stage.includes(RaftStage.RESTART) ? 1 + random.nextInt(3) : 0;
            case REPLICATION -> 1 + random.nextInt(5);
            case CONSEQUENCES, HEARTBEAT, ANY_MESSAGE, DUPLICATE -> random.nextInt(5);
            case RECENT_MESSAGE -> random.nextInt(4) * random.nextInt(8);
            case RIVAL_CANDIDATES -> random.nextInt(stage == RaftStage.ELECTION ? 4 : 2);
            case LATE_VOTES -> 2;
            case TIMEOUT, DELAYED_MESSAGES -> random.nextInt(2);
          };
      actions.addAll(Collections.nCopies(weight, action));
    }
  }

  void play(int count) throws InterruptedException {
    for (int i = 0; i < count && director.run().violation().isEmpty(); i++) {
      int before = director.run().steps().size();
      act(pick(actions));
      if (director.run().steps().size() > before) {
        director.tryRareDeliveries();
      }
    }
  }

  /** Delivers most messages of the last step, and then their replies. */
  void deliverConsequences() throws InterruptedException {
    Simulation run = director.run();
    List<Simulation.Sent> messages = run.steps().isEmpty() ? List.of() : run.lastStep().sent();
    for (Simulation.Sent sent : Iterables.limit(messages, RECENT_MESSAGES)) {
      if (random.nextInt(4) > 0) {
        director.play(RaftMove.deliver(sent.name()));
        deliverOneOf(run.lastStep().sent());
      }
    }
  }

  private void act(Action action) throws InterruptedException {
    Simulation run = director.run();
    String node = pick(run.names());
    List<String> leaders = run.names().stream().filter(name -> run.node(name).leads()).toList();
    String leader = leaders.isEmpty() ? node : pick(leaders);
    int quorum = run.names().size() / 2;
    switch (action == Action.PROPOSAL && leaders.isEmpty() ? Action.ELECTION : action) {
      case ELECTION -> director.apply(Tactic.ELECT, node, peers(node, quorum));
      case TIMEOUT -> director.play(RaftMove.on(RaftMove.Kind.TIMEOUT, node));
      case RIVAL_CANDIDATES -> {
        director.apply(Tactic.TIMEOUT, pick(peers(node, 1)), List.of());
        director.apply(Tactic.TIMEOUT, node, List.of());
        director.apply(Tactic.VOTE, node, peers(node, quorum));
      }
      case LATE_VOTES -> collectVotes();
      case CONSEQUENCES -> deliverConsequences();
      case RESTART -> director.apply(Tactic.RESTART, node, List.of());
      case PROPOSAL -> propose(leader);
      case REPLICATION ->
          director.apply(
              random.nextInt(4) == 0 ? Tactic.COPY : Tactic.REPLICATE,
              leader,
              peers(leader, 1 + random.nextInt(quorum)));
      case HEARTBEAT -> director.apply(Tactic.HEARTBEAT, leader, peers(leader, random.nextInt(3)));
      case RECENT_MESSAGE -> deliverOneOf(recent(run.waiting()));
      case DUPLICATE -> deliverOneOf(recent(run.network()));
      case ANY_MESSAGE -> deliverOneOf(run.network());
      case DELAYED_MESSAGES -> director.tryDelayedMessages(node);
    }
  }

  /** A candidate's requests arrive, although another node may have won meanwhile. */
  private void collectVotes() throws InterruptedException {
    List<HostedNode> candidates =
        director.run().nodes().stream().filter(node -> node.role() == PeerRole.CANDIDATE).toList();
    if (!candidates.isEmpty()) {
      HostedNode candidate = pick(candidates);
      director.apply(Tactic.VOTE, candidate.name(), peers(candidate.name(), candidate.majority()));
    }
  }

  /** Some mistakes need a log that is longer than a batch, or an index with two digits. */
  private void propose(String leader) throws InterruptedException {
    boolean burst = random.nextInt(20) == 0 && director.run().node(leader).log().size() < MAX_BURST;
    for (int left = 1 + random.nextInt(burst ? MAX_BURST : 2); left > 0; left--) {
      director.apply(Tactic.PROPOSE, leader, List.of());
    }
  }

  private static List<Simulation.Sent> recent(List<Simulation.Sent> messages) {
    return messages.subList(Math.max(0, messages.size() - RECENT_MESSAGES), messages.size());
  }

  private void deliverOneOf(List<Simulation.Sent> messages) throws InterruptedException {
    if (!messages.isEmpty()) {
      director.play(RaftMove.deliver(pick(messages).name()));
    }
  }

  private List<String> peers(String node, int count) {
    List<String> peers = new ArrayList<>(director.run().names());
    peers.remove(node);
    Collections.shuffle(peers, random);
    return peers.subList(0, count);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
