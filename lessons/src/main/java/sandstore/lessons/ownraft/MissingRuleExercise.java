// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.ownraft;

import com.google.common.base.Strings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import sandstore.lab.CommandContext;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.ownraft.puzzle.MissingRule;
import sandstore.ownraft.puzzle.PuzzleGame;
import sandstore.ownraft.report.StepSentences;
import sandstore.ownraft.search.RaftMove;

/**
 * The actions of {@code exercise} for a puzzle about a missing rule. Without moves, a terminal
 * shows the puzzle in the live views.
 */
public record MissingRuleExercise(CommandContext context, MissingRule rule) {
  /** Runs {@code hint} or {@code solution}; any other action plays the puzzle. */
  public void run(String action, RaftOptions options) throws IOException {
    switch (action) {
      case "hint" -> context.result(new ExerciseFields.Hint(rule.hint()), rule.hint());
      case "solution" -> play(rule.solution().stream().map(String::valueOf).toList());
      default -> {
        List<String> moves = MissingRuleItem.MOVES.splitToList(Strings.nullToEmpty(options.moves));
        if (play(moves)) {
          MissingRuleItem.saveSolved(context.lab().home(), rule, moves);
        }
      }
    }
  }

  /** A puzzle about a missing rule. */
  @ResultKind("raft-puzzle")
  record Game(List<String> moves, String name, int par, boolean solved) {}

  /** Prints the game after these moves, and returns whether they solve the puzzle. */
  private boolean play(List<String> moves) {
    PuzzleGame game = new PuzzleGame(rule);
    for (String move : moves) {
      PuzzleGame before = game;
      game =
          RaftMove.parse(move)
              .flatMap(before::after)
              .orElseThrow(() ->
                  new UsageException(
                      "move "
                          + (before.moves().size() + 1)
                          + " is not possible: "
                          + Style.sanitize(move),
                      before.choices().isEmpty()
                          ? "the puzzle has ended before it"
                          : choices(before)));
    }
    List<String> lines =
        new ArrayList<>(
            List.of(
                rule.flaw() + " " + Style.STRONG.of(rule.goal()),
                "The puzzle runs in memory. The par is " + rule.solution().size() + " steps."));
    lines.addAll(RaftVerdict.numbered(game.steps()));
    if (game.verdict().isPresent()) {
      lines.addAll(List.of(Style.GOOD.of(game.verdict().get()), "Recap: " + rule.recap()));
    } else {
      game.nodes().forEach(node -> lines.add(StepSentences.state(node)));
      lines.addAll(
          List.of(
              choices(game),
              "list all your moves: exercise start "
                  + rule
                  + " --moves 'timeout node1, timeout node2'"));
    }
    context.result(
        moves.isEmpty()
            ? new ScreenResult.OpenPuzzle(rule.toString())
            : new ScreenResult.PrintOnly(),
        new Game(moves, rule.toString(), rule.solution().size(), game.verdict().isPresent()),
        lines);
    return game.verdict().isPresent();
  }

  private static String choices(PuzzleGame game) {
    return game.choices().stream()
        .filter(move -> move.kind() != RaftMove.Kind.DROP)
        .map(String::valueOf)
        .collect(Collectors.joining(", ", "possible moves: ", ""));
  }
}
