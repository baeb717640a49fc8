// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.ownraft;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import sandstore.lab.CommandContext;
import sandstore.lessons.grade.ExerciseItem;
import sandstore.lessons.grade.ItemReading;
import sandstore.lessons.grade.ItemResult;
import sandstore.lessons.grade.ItemResult.Outcome;
import sandstore.lessons.grade.Submission;
import sandstore.lessons.grade.SubmissionDraft;
import sandstore.lessons.work.PracticeProgress;
import sandstore.lessons.work.WorkHistory;
import sandstore.lessons.work.WorkNotes;
import sandstore.ownraft.puzzle.MissingRule;
import sandstore.ownraft.puzzle.PuzzleGame;
import sandstore.ownraft.search.RaftMove;

/** A puzzle about a missing rule. The grader plays the student's moves again. */
public final class MissingRuleItem extends ExerciseItem {
  static final Splitter MOVES = Splitter.on(',').trimResults().omitEmptyStrings();

  private static final String KEY = "moves";

  private final MissingRule rule;

  public MissingRuleItem(MissingRule rule) {
    super(rule.toString());
    this.rule = rule;
  }

  /** Saves moves that have solved a puzzle, for the course map and for an assignment. */
  public static void saveSolved(Path home, MissingRule rule, List<?> moves) throws IOException {
    new PracticeProgress(home).finish(rule.toString());
    WorkHistory history = history(home, rule.toString());
    if (history.help().isEmpty()) {
      history.setValue(KEY, Joiner.on(", ").join(moves));
    }
  }

  @Override
  public void open(CommandContext context) {
    context.propagateFailure(context.run("exercise start " + rule));
  }

  /** The solution costs nothing once the puzzle is solved. */
  @Override
  protected void collect(SubmissionDraft draft, List<String> notes) throws IOException {
    Optional<String> moves = history(draft.context().lab().home(), name()).value(KEY);
    if (moves.isPresent()) {
      notes.clear();
      notes.add(KEY + " " + moves.get());
    }
  }

  @Override
  protected ItemReading read(Submission submission, WorkNotes notes) {
    String moves = String.join(",", notes.all(KEY));
    if (moves.isEmpty()) {
      return ItemResult.of(Outcome.OWED, "not solved");
    }
    Optional<PuzzleGame> game = Optional.of(new PuzzleGame(rule));
    for (String move : MOVES.split(moves)) {
      game = game.flatMap(before -> RaftMove.parse(move).flatMap(before::after));
    }
    return game.flatMap(PuzzleGame::verdict).isPresent()
        ? ItemResult.of(Outcome.EARNED, "")
        : ItemResult.of(Outcome.MISSED, "its moves do not solve the puzzle");
  }
}
