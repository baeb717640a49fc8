// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.paper.PaperRule;

/** The stages of the exercise. Each includes the moves and the properties of the earlier ones. */
public enum RaftStage {
  ELECTION(6_000),
  REPLICATION(5_000),
  COMMIT(30_000),
  RESTART(6_000);

  private final int steps;

  RaftStage(int steps) {
    this.steps = steps;
  }

  /** Finds a stage by its name or by its number from 1. */
  public static Optional<RaftStage> named(String word) {
    return Stream.of(values())
        .filter(stage ->
            stage.name().equalsIgnoreCase(word) || word.equals(Integer.toString(stage.number())))
        .findFirst();
  }

  /** From 1. */
  public int number() {
    return List.of(values()).indexOf(this) + 1;
  }

  /** How many steps a search of this stage takes by default. */
  public int defaultSteps() {
    return steps;
  }

  /** The last part of Raft that a program must have in this stage. */
  public PaperRule.Topic topic() {
    return switch (this) {
      case ELECTION -> PaperRule.Topic.TERMS;
      case REPLICATION -> PaperRule.Topic.LOGS;
      case COMMIT, RESTART -> PaperRule.Topic.COMMITS;
    };
  }

  /**
   * Whether the search of this stage delivers the message. A leader that appends an empty entry has
   * a log in the first stage, but what it does with its followers' replies belongs to the second.
   */
  boolean tests(Simulation run, Simulation.Sent sent) {
    HostedNode receiver = run.node(sent.name().to());
    return this != ELECTION
        || sent.name().type() != ProgramMessage.Type.APPEND_REPLY
        || sent.message().term() != receiver.term()
        || receiver.log().isEmpty();
  }

  /** Whether this is that stage or a later one. */
  public boolean includes(RaftStage other) {
    return compareTo(other) >= 0;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
