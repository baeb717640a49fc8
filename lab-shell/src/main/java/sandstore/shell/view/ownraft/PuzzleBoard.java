// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.ownraft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.lab.reply.Style;
import sandstore.lessons.ownraft.MissingRuleItem;
import sandstore.lessons.ownraft.RaftExercise;
import sandstore.ownraft.puzzle.MissingRule;
import sandstore.ownraft.puzzle.PuzzleGame;
import sandstore.ownraft.search.RaftMove;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.Moment;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.terminal.SteppedSource;
import sandstore.wire.text.English;

/**
 * A puzzle about a missing rule. The player selects a node or a message in the picture, and chooses
 * one of its moves.
 */
public final class PuzzleBoard implements SteppedSource {
  private static final int ROWS = 7;

  private PuzzleGame game;
  private MovePicker picker;
  private List<RaftMove> winningMoves = List.of();
  private boolean showsHint;

  public PuzzleBoard(MissingRule rule) {
    game = new PuzzleGame(rule);
    picker = new MovePicker(game.position());
  }

  /** Saves that the player has solved the puzzle, if that is so. */
  void saveProgress(Path home) throws IOException {
    if (!winningMoves.isEmpty()) {
      MissingRuleItem.saveSolved(home, game.rule(), winningMoves);
    }
  }

  /** The lines for the prompt after the player has left. */
  public List<String> summary() {
    String next =
        Stream.of(MissingRule.values())
            .filter(rule -> rule.compareTo(game.rule()) > 0)
            .findFirst()
            .map(String::valueOf)
            .orElse(RaftExercise.NAME);
    return game.verdict()
        .map(verdict ->
            List.of(
                Style.GOOD.of(verdict),
                "Recap: " + game.rule().recap(),
                "next: " + Style.NODE.of("exercise start " + next)))
        .orElse(List.of("not solved yet; exercise solution " + game.rule() + " shows one way"));
  }

  @Override
  public Moment newest() {
    return picker.moment();
  }

  @Override
  public Canvas pane(int width, ViewOptions options) {
    MissingRule rule = game.rule();
    StepPane pane =
        new StepPane(
            width,
            ROWS,
            rule
                + ": "
                + English.count(game.steps().size(), "step")
                + ", par "
                + rule.solution().size());
    if (game.verdict().isPresent()) {
      pane.paragraph(game.verdict().get(), Ink.GOOD);
      pane.paragraph(rule.recap(), Ink.PLAIN);
    } else {
      pane.paragraph(rule.goal(), Ink.STRONG);
      pane.paragraph(
          showsHint
              ? "Hint: " + rule.hint()
              : game.steps().stream()
                  .reduce(
                      rule.flaw() + " You control all timers and messages.",
                      (earlier, later) -> later),
          Ink.ACCENT);
      pane.paragraph(
          game.choices().isEmpty()
              ? "A puzzle has at most " + PuzzleGame.MAX_MOVES + " moves. Undo some."
              : picker.describe(options.selection()),
          Ink.PLAIN);
    }
    picker.addButtons(pane, options.selection());
    pane.button('u', "undo");
    pane.button('i', "hint");
    pane.button('q', "leave");
    pane.button('n', "node");
    pane.button('m', "message");
    return pane.canvas();
  }

  @Override
  public Optional<ViewOptions> handle(KeyPress key, ViewOptions options) {
    if (key.is('i')) {
      showsHint = !showsHint;
      return Optional.of(options);
    }
    Optional<RaftMove> move = picker.move(key, options.selection());
    if (move.isEmpty() && !key.is('u')) {
      return picker.selectNext(key, options);
    }
    game = move.flatMap(game::after).orElseGet(game::undo);
    picker = new MovePicker(game.position());
    winningMoves = game.verdict().isPresent() ? game.moves() : winningMoves;
    showsHint = false;
    return Optional.of(options.select(move.map(picker::selectionAfter).orElse(null)));
  }
}
