// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.ownraft;

import com.google.common.base.Throwables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.ownraft.contract.RaftProgram;
import sandstore.ownraft.puzzle.ProgramGame;
import sandstore.ownraft.report.FailureText;
import sandstore.ownraft.report.SavedRun;
import sandstore.ownraft.search.RaftMove;
import sandstore.ownraft.search.RunScript;
import sandstore.ownraft.search.Simulation;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.Moment;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.terminal.SteppedSource;
import sandstore.wire.error.ErrorText;
import sandstore.wire.text.English;
import sandstore.wire.transport.DaemonThreads;

/**
 * Continues a saved run from one of its steps, with moves that the learner chooses. The learner's
 * program computes them on another thread, because it may start slowly or hang.
 */
final class OtherMoves implements SteppedSource {
  /** A usual step ends within this time, so the next key already finds its result. */
  private static final long PATIENCE_MILLIS = 1_000;

  private final ProgramGame game;
  private final SavedRun kept;
  private final Moment startMoment;
  private final List<RaftMove> moves = new ArrayList<>();
  private @Nullable Future<ProgramGame.Result> pending;
  private @Nullable MovePicker picker;
  private StepText text = new StepText("");

  /** {@code kept} has the steps that stay, and {@code startMoment} is their picture. */
  OtherMoves(ProgramGame game, SavedRun kept, Moment startMoment) {
    this.game = game;
    this.kept = kept;
    this.startMoment = startMoment;
    play();
  }

  /** Whether the program still computes. */
  boolean isBusy() {
    collect(0);
    return pending != null;
  }

  private void play() {
    var script =
        new RunScript(
            kept.stage(),
            kept.start(),
            Stream.concat(kept.steps().stream().map(Simulation.Played::move), moves.stream())
                .toList());
    FutureTask<ProgramGame.Result> task = new FutureTask<>(() -> game.play(script));
    pending = task;
    new DaemonThreads("other-moves").newThread(task).start();
    collect(PATIENCE_MILLIS);
  }

  private void collect(long millis) {
    if (pending == null) {
      return;
    }
    try {
      show(pending.get(millis, TimeUnit.MILLISECONDS));
      pending = null;
    } catch (TimeoutException e) {
      text = new StepText("Waiting for " + game.command());
    } catch (ExecutionException e) {
      text =
          new StepText("The moves were not played.\n" + ErrorText.of(Throwables.getRootCause(e)));
      pending = null;
      picker = null;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void show(ProgramGame.Result result) {
    picker = new MovePicker(result.position());
    List<Simulation.Played> steps = result.steps();
    text =
        new StepText(
            steps.isEmpty()
                ? "You control all timers and messages."
                : FailureText.notes(steps, kept.stage()).get(steps.size() - 1));
    result.violation().ifPresent(violation -> text.add(violation.toString(), Ink.BAD));
    if (moves.isEmpty() && !answers(steps).equals(answers(kept.steps()))) {
      text.add(
          "The picture has changed: "
              + game.command()
              + " now answers differently than in the saved run.",
          Ink.WARN);
    }
    if (!steps.isEmpty()) {
      text.addDetails(steps.get(steps.size() - 1));
    }
  }

  private static List<RaftProgram.Answer> answers(List<Simulation.Played> steps) {
    return steps.stream().map(step -> step.transition().answer()).toList();
  }

  @Override
  public Moment newest() {
    collect(0);
    return picker == null ? startMoment : picker.moment();
  }

  @Override
  public Canvas pane(int width, ViewOptions options) {
    StepPane pane =
        new StepPane(
            width,
            FailureWalk.TEXT_ROWS + 2,
            "Your own run: "
                + English.count(moves.size(), "move")
                + " after step "
                + kept.steps().size());
    text.draw(pane, FailureWalk.TEXT_ROWS - 2);
    if (pending != null) {
      pane.button('q', "leave");
      return pane.canvas();
    }
    if (picker != null) {
      pane.paragraph(picker.describe(options.selection()), Ink.ACCENT);
      picker.addButtons(pane, options.selection());
    }
    pane.button('u', "undo");
    pane.button('o', "saved run");
    pane.button('n', "node");
    pane.button('m', "message");
    return pane.canvas();
  }

  @Override
  public Optional<ViewOptions> handle(KeyPress key, ViewOptions options) {
    if (text.handle(key)) {
      return Optional.of(options);
    }
    if (isBusy()) {
      return Optional.empty();
    }
    if (key.is('u')) {
      if (!moves.isEmpty()) {
        moves.remove(moves.size() - 1);
        play();
      }
      return Optional.of(options.select(null));
    }
    if (picker == null) {
      return Optional.empty();
    }
    Optional<RaftMove> move = picker.move(key, options.selection());
    if (move.isEmpty()) {
      return picker.selectNext(key, options);
    }
    moves.add(move.get());
    play();
    return Optional.of(
        options.select(
            picker == null || pending != null ? null : picker.selectionAfter(move.get())));
  }
}
