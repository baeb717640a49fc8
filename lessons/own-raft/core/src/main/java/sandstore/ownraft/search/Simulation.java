// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import sandstore.ownraft.contract.ContractWriter;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramException;
import sandstore.ownraft.contract.ProgramInput;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.ProgramState;
import sandstore.ownraft.contract.RaftProgram;
import sandstore.ownraft.contract.Transition;

/**
 * One run of a cluster, move by move. It ends at the first violation of a property. Not
 * thread-safe.
 */
public final class Simulation {
  private static final long MAX_CHARACTERS = 32 << 20;
  private static final int ENTRY_CHARACTERS = 20;

  /**
   * A message in the network.
   *
   * @param step the number of the step that sent it
   */
  public record Sent(RaftMove.MessageName name, ProgramMessage message, int step) {}

  /**
   * A move with its effect.
   *
   * @param number from 1
   * @param delivered null unless the move delivered a message
   */
  public record Played(
      int number,
      RaftMove move,
      @Nullable Sent delivered,
      Transition transition,
      List<Sent> sent) {}

  private final RaftProgram program;
  private final List<RaftProperty> properties;
  private final List<String> names;
  private final List<HostedNode> nodes = new ArrayList<>();
  private final List<Sent> network = new ArrayList<>();
  private final List<Sent> waiting = new ArrayList<>();
  private final List<Played> steps = new ArrayList<>();
  private final Set<String> killed = new HashSet<>();
  private SafetyJudge judge = SafetyJudge.START;
  private RaftProperty.@Nullable Violation violation;
  private long characters;

  /** Begins a run of so many new nodes, and judges these properties after each step. */
  public Simulation(RaftProgram program, int size, List<RaftProperty> properties) {
    this.program = program;
    this.properties = properties;
    names = IntStream.rangeClosed(1, size).mapToObj(number -> "node" + number).toList();
    names.forEach(name -> nodes.add(HostedNode.started(name, names, ProgramState.INITIAL)));
  }

  /** A new run of the same program and size. */
  Simulation fromStart() {
    return new Simulation(program, names.size(), properties);
  }

  /** An independent run that continues from here. */
  Simulation fork() {
    Simulation copy = fromStart();
    Collections.copy(copy.nodes, nodes);
    copy.network.addAll(network);
    copy.waiting.addAll(waiting);
    copy.steps.addAll(steps);
    copy.killed.addAll(killed);
    copy.judge = judge;
    copy.violation = violation;
    copy.characters = characters;
    return copy;
  }

  /**
   * Only a leader gets heartbeats and proposals, and only other nodes time out. A majority always
   * runs.
   */
  public boolean isPossible(RaftMove move) {
    return violation == null
        && names.contains(move.node())
        && !killed.contains(move.node())
        && switch (move.kind()) {
          case TIMEOUT -> !node(move.node()).leads();
          case HEARTBEAT, PROPOSE -> node(move.node()).leads();
          case RESTART -> true;
          case KILL -> killed.size() < names.size() / 2;
          case DELIVER, DROP -> messageOf(move).isPresent();
        };
  }

  /**
   * Plays a move. One that is not possible changes nothing.
   *
   * @return the step, if a node took one
   * @throws ProgramException if the program breaks the contract
   */
  public Optional<Played> play(RaftMove move) throws InterruptedException {
    if (!isPossible(move)) {
      return Optional.empty();
    }
    Optional<Sent> message = messageOf(move);
    waiting.removeIf(sent -> sent.name().equals(move.message()));
    if (move.kind() == RaftMove.Kind.DROP) {
      return Optional.empty();
    }
    ProgramInput input =
        switch (move.kind()) {
          case TIMEOUT -> ProgramInput.TIMEOUT;
          case HEARTBEAT -> ProgramInput.HEARTBEAT;
          case RESTART -> ProgramInput.RESTART;
          case KILL -> ProgramInput.KILL;
          case PROPOSE -> ProgramInput.proposal(judge.proposals() + 1);
          case DELIVER, DROP -> ProgramInput.of(message.orElseThrow().message());
        };
    Transition transition = node(move.node()).step(program, input);
    limitMemory(transition);
    if (move.kind() == RaftMove.Kind.KILL) {
      killed.add(move.node());
    }
    nodes.set(names.indexOf(move.node()), transition.after());
    Played step =
        new Played(
            steps.size() + 1, move, message.orElse(null), transition, send(transition.messages()));
    steps.add(step);
    judge = judge.after(transition);
    for (RaftProperty property : properties) {
      judge.check(property, transition, nodes).ifPresent(facts -> fail(property, facts));
    }
    return Optional.of(step);
  }

  private void limitMemory(Transition step) {
    characters +=
        step.after().state().memory().json().length()
            + (long) ENTRY_CHARACTERS * step.after().log().size();
    step.messages().forEach(message -> characters += message.json().length());
    if (characters > MAX_CHARACTERS) {
      throw new ProgramException(
          "the program wrote more than "
              + (MAX_CHARACTERS >> 20)
              + " MiB in one short run; its log, its memory or its messages grow without a limit",
          List.of(
              "its last input: " + ContractWriter.request(step.before().request(step.input()))));
    }
  }

  private List<Sent> send(List<ProgramMessage> messages) {
    List<Sent> all = new ArrayList<>();
    for (ProgramMessage message : messages) {
      int number =
          1
              + newest(message.type(), message.from(), message.to())
                  .map(sent -> sent.name().number())
                  .orElse(0);
      Sent sent =
          new Sent(
              new RaftMove.MessageName(message.type(), message.from(), message.to(), number),
              message,
              steps.size() + 1);
      network.add(sent);
      all.add(sent);
    }
    waiting.addAll(all);
    return all;
  }

  /** Ends the run, unless it has already failed. */
  void fail(RaftProperty property, String facts) {
    if (violation == null) {
      violation = new RaftProperty.Violation(property, facts);
    }
  }

  private Optional<Sent> messageOf(RaftMove move) {
    return move.message() == null
        ? Optional.empty()
        : newestMatch(sent -> sent.name().equals(move.message()));
  }

  /** The last message of this type on this link. */
  Optional<Sent> newest(ProgramMessage.Type type, String from, String to) {
    return newestMatch(
        sent ->
            sent.name().type() == type
                && sent.name().from().equals(from)
                && sent.name().to().equals(to));
  }

  Optional<Sent> newestMatch(Predicate<Sent> wanted) {
    for (int i = network.size() - 1; i >= 0; i--) {
      if (wanted.test(network.get(i))) {
        return Optional.of(network.get(i));
      }
    }
    return Optional.empty();
  }

  /** All messages of the run, oldest first. */
  List<Sent> network() {
    return Collections.unmodifiableList(network);
  }

  /** The messages that no move has delivered or dropped, oldest first. */
  public List<Sent> waiting() {
    return Collections.unmodifiableList(waiting);
  }

  List<SafetyJudge.Commit> committed() {
    return judge.committed();
  }

  public List<String> names() {
    return names;
  }

  public HostedNode node(String name) {
    return nodes.get(names.indexOf(name));
  }

  public List<HostedNode> nodes() {
    return List.copyOf(nodes);
  }

  /** The nodes that no move has killed. */
  List<HostedNode> running() {
    return nodes.stream().filter(node -> !killed.contains(node.name())).toList();
  }

  public List<Played> steps() {
    return Collections.unmodifiableList(steps);
  }

  public Optional<RaftProperty.Violation> violation() {
    return Optional.ofNullable(violation);
  }
}
