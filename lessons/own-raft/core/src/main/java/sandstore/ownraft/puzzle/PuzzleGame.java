// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.puzzle;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.report.RunEvents;
import sandstore.ownraft.report.StepSentences;
import sandstore.ownraft.search.RaftMove;
import sandstore.ownraft.search.RunStart;
import sandstore.ownraft.search.Simulation;

/** A puzzle after some moves. Immutable. */
public final class PuzzleGame {
  /** After so many moves, only undo is possible. */
  public static final int MAX_MOVES = 200;

  private final MissingRule rule;
  private final List<RaftMove> moves;
  private final Simulation run;

  /** The start of a puzzle. */
  public PuzzleGame(MissingRule rule) {
    this(rule, List.of());
  }

  private PuzzleGame(MissingRule rule, List<RaftMove> moves) {
    this.rule = rule;
    this.moves = moves;
    run =
        new Simulation(PuzzleRaft.without(Set.of(rule)), RunStart.empty(3), List.of(rule.target()));
    try {
      for (RaftMove move : moves) {
        run.play(move);
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException("the puzzles' Raft never waits", e);
    }
  }

  /** The moves that the player can choose now. */
  public List<RaftMove> choices() {
    return moves.size() >= MAX_MOVES ? List.of() : GamePosition.possibleMoves(run);
  }

  /** The game after this move; empty if it is not one of the {@link #choices}. */
  public Optional<PuzzleGame> after(RaftMove move) {
    return choices().contains(move)
        ? Optional.of(new PuzzleGame(rule, Stream.concat(moves.stream(), Stream.of(move)).toList()))
        : Optional.empty();
  }

  /** The game before the last move, if there was one. */
  public PuzzleGame undo() {
    return new PuzzleGame(rule, moves.subList(0, Math.max(0, moves.size() - 1)));
  }

  public MissingRule rule() {
    return rule;
  }

  public List<RaftMove> moves() {
    return moves;
  }

  public List<HostedNode> nodes() {
    return run.nodes();
  }

  /** What the player sees and can do now. */
  public GamePosition position() {
    return new GamePosition(nodes(), run.waiting(), choices(), run.steps().size(), events());
  }

  /** One sentence for each step. A drop is no step. */
  public List<String> steps() {
    return run.steps().stream().map(step -> StepSentences.of(step.transition())).toList();
  }

  /** The result with the par; empty until the puzzle is solved. */
  public Optional<String> verdict() {
    return run.violation()
        .map(violation ->
            "Solved in "
                + run.steps().size()
                + " steps (par "
                + rule.solution().size()
                + "): "
                + violation.facts()
                + ".");
  }

  /** The run so far, for the live views. */
  public RunEvents events() {
    return new RunEvents(
        run.start(),
        run.steps(),
        run.waiting(),
        Stream.concat(Stream.of(rule.flaw()), steps().stream()).toList());
  }
}
