// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import sandstore.ownraft.contract.ContractWriter;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramInput;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.RaftProgram;
import sandstore.ownraft.contract.Transition;
import sandstore.ownraft.paper.ObservedStep;
import sandstore.ownraft.paper.PaperComparison;
import sandstore.ownraft.paper.PaperDifference;
import sandstore.wire.part.ProgramException;

/**
 * One run of a cluster, move by move. It ends at the first violation of a property. Not
 * thread-safe.
 */
public final class Simulation {
  private static final long MAX_CHARACTERS = 32 << 20;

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
   * @param printed the standard error of the program in this step
   * @param crashed whether the program gave no valid answer. The step then changes nothing
   */
  public record Played(
      int number,
      RaftMove move,
      @Nullable Sent delivered,
      ObservedStep observed,
      List<Sent> sent,
      List<String> printed,
      boolean crashed) {
    public Transition transition() {
      return observed.transition();
    }

    /** What the program read. */
    public RaftProgram.Request request() {
      return transition().before().request(transition().input());
    }

    /** Where the step differs from the rules that a program must have in this stage. */
    public List<PaperDifference> differences(RaftStage stage) {
      return crashed ? List.of() : PaperComparison.differences(observed, stage.topic());
    }
  }

  private final RaftProgram program;
  private final List<RaftProperty> properties;
  private final RunStart start;
  private final List<String> names;
  private final List<HostedNode> nodes = new ArrayList<>();
  private final List<Sent> network = new ArrayList<>();
  private final List<Sent> waiting = new ArrayList<>();
  private final List<Played> steps = new ArrayList<>();
  private final Set<String> killed = new HashSet<>();
  private final Set<String> formerLeaders = new HashSet<>();
  private final Map<String, ObservedStep> lastSteps = new HashMap<>();
  private SafetyJudge judge;
  private RaftProperty.@Nullable Violation violation;
  private List<String> crashDetails = List.of();
  private long characters;

  /** Begins a run, and judges these properties after each step. */
  public Simulation(RaftProgram program, RunStart start, List<RaftProperty> properties) {
    this.program = program;
    this.start = start;
    this.properties = properties;
    nodes.addAll(start.nodes());
    names = nodes.get(0).nodes();
    judge = SafetyJudge.at(start);
  }

  private Simulation(Simulation other) {
    program = other.program;
    start = other.start;
    properties = other.properties;
    names = other.names;
    nodes.addAll(other.nodes);
    crashDetails = other.crashDetails;
    network.addAll(other.network);
    waiting.addAll(other.waiting);
    steps.addAll(other.steps);
    killed.addAll(other.killed);
    formerLeaders.addAll(other.formerLeaders);
    lastSteps.putAll(other.lastSteps);
    judge = other.judge;
    violation = other.violation;
    characters = other.characters;
  }

  /** A new run of the same program. */
  Simulation from(RunStart other) {
    return new Simulation(program, other, properties);
  }

  /** An independent run that continues from here. */
  Simulation fork() {
    return new Simulation(this);
  }

  public RunStart start() {
    return start;
  }

  /** The number of entries in the longest log. */
  public int longestLog() {
    return nodes.stream().mapToInt(node -> node.log().size()).max().orElseThrow();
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
          case KILL -> killed.size() < (names.size() - 1) / 2;
          case DELIVER, DROP -> messageOf(move).isPresent();
        };
  }

  /**
   * Plays a move. One that is not possible changes nothing. A crash of the program ends the run.
   *
   * @return the step, if a node took one
   * @throws ProgramException for a problem of the whole program
   */
  public Optional<Played> play(RaftMove move) throws InterruptedException {
    if (!isPossible(move)) {
      return Optional.empty();
    }
    Optional<Sent> message = messageOf(move);
    message.ifPresent(gone ->
        waiting.removeIf(sent -> sent.step() == gone.step() && sent.name().equals(gone.name())));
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
    Transition transition = stepOrCrash(node(move.node()), input);
    limitMemory(transition);
    if (move.kind() == RaftMove.Kind.KILL) {
      killed.add(move.node());
    }
    if (transition.before().leads() && !transition.after().leads()) {
      formerLeaders.add(move.node());
    }
    nodes.set(names.indexOf(move.node()), transition.after());
    int number = steps.size() + 1;
    Played step =
        new Played(
            number,
            move,
            message.orElse(null),
            new ObservedStep(
                number,
                transition,
                lastStepOf(move.node()),
                message.map(this::originOf).orElse(null)),
            send(transition.messages()),
            input.reachesProgram() ? program.standardError() : List.of(),
            violation != null);
    steps.add(step);
    lastSteps.put(move.node(), step.observed());
    judge = judge.after(transition);
    if (SafetyJudge.needsCheck(transition)) {
      for (RaftProperty property : properties) {
        judge.check(property, transition, nodes).ifPresent(facts -> fail(property, facts));
      }
    }
    return Optional.of(step);
  }

  private Transition stepOrCrash(HostedNode node, ProgramInput input) throws InterruptedException {
    try {
      return node.step(program, input);
    } catch (ProgramException e) {
      if (e.endsSearch()) {
        throw e;
      }
      fail(RaftProperty.CONTRACT, String.valueOf(e.getMessage()));
      crashDetails = e.details();
      return new Transition(node, input, node, List.of());
    }
  }

  /** The run must have a step. */
  Played lastStep() {
    return steps.get(steps.size() - 1);
  }

  /** Null if the node has taken no step. */
  @Nullable ObservedStep lastStepOf(String node) {
    return lastSteps.get(node);
  }

  /** The step that sent the message. */
  ObservedStep originOf(Sent sent) {
    return steps.get(sent.step() - 1).observed();
  }

  /** About how many characters the program has written in this run. */
  long characters() {
    return characters;
  }

  /** Whether the node has led a term, and has lost that role. */
  boolean hasLed(String node) {
    return formerLeaders.contains(node);
  }

  /** The input, the output and the standard error of a crash; empty without one. */
  public List<String> crashDetails() {
    return crashDetails;
  }

  private void limitMemory(Transition step) {
    characters += step.answer().characters();
    // A long start makes each step larger, and needs more steps.
    if (characters > MAX_CHARACTERS
        && characters > MAX_CHARACTERS * (1 + start.entries().count() / 100)) {
      throw ProgramException.ofWholeProgram(
          "the program wrote more than "
              + (characters >> 20)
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

  Optional<Sent> messageOf(RaftMove move) {
    RaftMove.MessageName name = move.message();
    return name == null
        ? Optional.empty()
        : newestMatch(sent ->
            sent.name().number() == name.number()
                && sent.name().type() == name.type()
                && sent.name().equals(name));
  }

  /** The last message of this type on this link. */
  Optional<Sent> newest(ProgramMessage.Type type, String from, String to) {
    return newestMatch(sent ->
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

  boolean isWaiting(Sent sent) {
    for (int i = waiting.size() - 1; i >= 0 && waiting.get(i).step() >= sent.step(); i--) {
      if (waiting.get(i).name().equals(sent.name())) {
        return true;
      }
    }
    return false;
  }

  List<SafetyJudge.Commit> committed() {
    return judge.committed();
  }

  public List<String> names() {
    return names;
  }

  public HostedNode node(String name) {
    return nodes.get(name.charAt(name.length() - 1) - '1');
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
