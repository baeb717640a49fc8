// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.ownraft;

import com.google.common.collect.Iterables;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.event.EventLog;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.reply.Style;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.EventFold;
import sandstore.lessons.ownraft.RaftExercise;
import sandstore.ownraft.puzzle.MissingRule;
import sandstore.ownraft.puzzle.PuzzleGame;
import sandstore.ownraft.report.RunEvents;
import sandstore.ownraft.report.StepSentences;
import sandstore.ownraft.search.RaftMove;
import sandstore.ownraft.search.Simulation;
import sandstore.proto.Event;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.Moment;
import sandstore.shell.view.Selection;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.terminal.SteppedSource;
import sandstore.wire.NodeId;

/**
 * A puzzle about a missing rule. The player selects a node or a message in the picture, and chooses
 * one of its moves.
 */
public final class PuzzleBoard implements SteppedSource {
  private static final int ROWS = 7;

  private record Button(char key, String label) {}

  private PuzzleGame game;
  private RunEvents run;
  private EventLog events;
  private boolean showsHint;

  public PuzzleBoard(MissingRule rule) {
    game = new PuzzleGame(rule);
    run = game.events();
    events = fold(run.events());
  }

  private static EventLog fold(List<Event> all) {
    EventLog log = new EventLog(all.size(), ClusterView.EMPTY);
    ClusterView view = ClusterView.EMPTY;
    for (Event event : all) {
      view = EventFold.fold(view, event);
      log.add(new LabEvent(log.last() + 1, event.getNanos(), event), view);
    }
    return log;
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
        .map(
            verdict ->
                List.of(
                    Style.GOOD.of(verdict),
                    "Recap: " + game.rule().recap(),
                    "next: " + Style.NODE.of("exercise start " + next)))
        .orElse(List.of("not solved yet; exercise solution " + game.rule() + " shows one way"));
  }

  @Override
  public Moment newest() {
    return Moment.at(events, events.last());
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
                + EventSentence.count(game.steps().size(), "step")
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
              : describe(options.selection()),
          Ink.PLAIN);
    }
    movesOn(options.selection())
        .map(PuzzleBoard::button)
        .forEach(button -> pane.button(button.key(), button.label()));
    pane.button('u', "undo");
    pane.button('i', "hint");
    pane.button('q', "leave");
    pane.button('n', "node");
    pane.button('m', "message");
    return pane.canvas();
  }

  private String describe(@Nullable Selection selection) {
    return message(selection)
        .map(sent -> "To " + sent.name().to() + ": " + StepSentences.message(sent.message()))
        .or(
            () ->
                game.nodes().stream()
                    .filter(node -> select(node.name()).equals(selection))
                    .findFirst()
                    .map(StepSentences::state))
        .orElse("Click a node or a held message, or select the next one with n, m or arrows.");
  }

  private static Button button(RaftMove move) {
    return switch (move.kind()) {
      case TIMEOUT -> new Button('t', "time out");
      case PROPOSE -> new Button('w', "write");
      case HEARTBEAT -> new Button('h', "heartbeat");
      case RESTART -> new Button('r', "restart");
      case KILL -> new Button('k', "kill");
      case DELIVER -> new Button('d', "deliver");
      case DROP -> new Button('x', "drop");
    };
  }

  private static Selection select(String node) {
    return new Selection.OfNode(new NodeId(node));
  }

  private Optional<Simulation.Sent> message(@Nullable Selection selection) {
    return game.waiting().stream()
        .filter(sent -> new Selection.OfHeld(run.heldId(sent)).equals(selection))
        .findFirst();
  }

  private Stream<RaftMove> movesOn(@Nullable Selection selection) {
    RaftMove.MessageName selected = message(selection).map(Simulation.Sent::name).orElse(null);
    return game.choices().stream()
        .filter(
            move ->
                move.message() == null
                    ? select(move.node()).equals(selection)
                    : Objects.equals(move.message(), selected));
  }

  @Override
  public Optional<ViewOptions> handle(KeyPress key, ViewOptions options) {
    if (key.is('n') || key.is('m')) {
      List<Selection> all =
          key.is('n')
              ? game.nodes().stream().map(node -> select(node.name())).toList()
              : game.waiting().stream()
                  .<Selection>map(sent -> new Selection.OfHeld(run.heldId(sent)))
                  .toList();
      int present = Iterables.indexOf(all, one -> one.equals(options.selection()));
      return Optional.of(
          all.isEmpty() ? options : options.select(all.get((present + 1) % all.size())));
    }
    if (key.is('i')) {
      showsHint = !showsHint;
      return Optional.of(options);
    }
    Optional<RaftMove> move =
        movesOn(options.selection()).filter(choice -> key.is(button(choice).key())).findFirst();
    if (move.isEmpty() && !key.is('u')) {
      return Optional.empty();
    }
    game = move.flatMap(game::after).orElseGet(game::undo);
    run = game.events();
    events = fold(run.events());
    showsHint = false;
    return Optional.of(options.select(move.map(this::selectionAfter).orElse(null)));
  }

  /** The reply of a delivered request is the likely next move. */
  private Selection selectionAfter(RaftMove move) {
    return game.waiting().stream()
        .filter(
            sent ->
                move.kind() == RaftMove.Kind.DROP
                    || (move.message() != null && sent.step() == game.steps().size()))
        .findFirst()
        .<Selection>map(sent -> new Selection.OfHeld(run.heldId(sent)))
        .orElse(select(move.node()));
  }
}
