// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.ownraft;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.ownraft.puzzle.ProgramGame;
import sandstore.ownraft.report.SavedRun;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.Moment;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.terminal.SteppedSource;

/**
 * Steps forward and back through a saved failure, and lets the learner try other moves from any
 * step. Each note of the recording ends one step.
 */
public final class FailureWalk implements SteppedSource {
  /** All steps have this height, so the picture does not jump. */
  static final int TEXT_ROWS = 7;

  private final EventTimeline events;
  private final List<LabEvent> notes;
  private final SavedRun saved;
  private final Optional<ProgramGame> game;
  private int step;
  private StepText text;
  private @Nullable OtherMoves otherMoves;

  /**
   * Begins before the first step.
   *
   * @param events must have at least one note
   * @param saved the same run, with the program's variables; it may lack steps
   * @param game plays other moves; empty if there is no program
   */
  public FailureWalk(EventTimeline events, SavedRun saved, Optional<ProgramGame> game) {
    this.events = events;
    this.saved = saved;
    this.game = game;
    notes = events.available().filter(at -> at.event().hasNoteAdded()).toList();
    text = textOfStep();
  }

  private StepText textOfStep() {
    StepText next = new StepText(notes.get(step).event().getNoteAdded().getText());
    if (step > 0 && step <= saved.steps().size()) {
      next.addDetails(saved.steps().get(step - 1));
    }
    return next;
  }

  @Override
  public Moment newest() {
    return otherMoves != null ? otherMoves.newest() : Moment.at(events, notes.get(step).order());
  }

  @Override
  public Canvas pane(int width, ViewOptions options) {
    if (otherMoves != null) {
      return otherMoves.pane(width, options);
    }
    StepPane pane =
        new StepPane(
            width, TEXT_ROWS + 2, "The saved failure, step " + step + " of " + (notes.size() - 1));
    text.draw(pane, TEXT_ROWS);
    pane.button(',', "back");
    pane.button('.', "forward");
    pane.button('<', "start");
    pane.button('>', "next problem");
    pane.button('o', "other moves");
    pane.button('q', "leave");
    pane.button('0', "all");
    pane.button('2', "log");
    pane.button('3', "messages");
    return pane.canvas();
  }

  private void toggleOtherMoves() {
    if (otherMoves != null) {
      otherMoves = otherMoves.isBusy() ? otherMoves : null;
    } else if (game.isEmpty()) {
      text =
          new StepText(
              "Other moves need your program. At the lab's own prompt, type: exercise walk --rules COMMAND");
    } else if (step > saved.steps().size()) {
      text = new StepText("The saved script lacks this step. exercise run raft saves it again.");
    } else {
      otherMoves =
          new OtherMoves(
              game.get(),
              new SavedRun(saved.stage(), saved.start(), saved.steps().subList(0, step)),
              newest());
    }
  }

  private static List<String> paragraphs(LabEvent note) {
    return note.event().getNoteAdded().getText().lines().toList();
  }

  @Override
  public Optional<ViewOptions> handle(KeyPress key, ViewOptions options) {
    if (key.is('o')) {
      toggleOtherMoves();
      return Optional.of(options.select(null));
    }
    if (otherMoves != null) {
      return otherMoves.handle(key, options);
    }
    return text.handle(key) || move(key) ? Optional.of(options) : Optional.empty();
  }

  /** Returns whether the key goes to a step. */
  private boolean move(KeyPress key) {
    int last = notes.size() - 1;
    if (key.is(',') || key.is(KeyPress.Key.LEFT)) {
      step = Math.max(0, step - 1);
    } else if (key.is('.')
        || key.is(' ')
        || key.is(KeyPress.Key.RIGHT)
        || key.is(KeyPress.Key.ENTER)) {
      step = Math.min(last, step + 1);
    } else if (key.is('<') || key.is(KeyPress.Key.HOME)) {
      step = 0;
    } else if (key.is('>')) {
      step =
          IntStream.range(step + 1, last)
              .filter(later -> paragraphs(notes.get(later)).size() > 1)
              .findFirst()
              .orElse(last);
    } else if (key.is(KeyPress.Key.END)) {
      step = last;
    } else {
      return false;
    }
    text = textOfStep();
    return true;
  }
}
