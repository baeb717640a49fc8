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
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.EventFold;
import sandstore.ownraft.puzzle.GamePosition;
import sandstore.ownraft.report.StepSentences;
import sandstore.ownraft.search.RaftMove;
import sandstore.ownraft.search.Simulation;
import sandstore.proto.Event;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.Moment;
import sandstore.shell.view.Selection;
import sandstore.shell.view.ViewOptions;
import sandstore.wire.NodeId;

/**
 * Lets a player select a node or a message in the picture of a run, and choose one of its moves.
 * Immutable.
 */
final class MovePicker {
  private record Button(char key, String label) {}

  private final GamePosition position;
  private final EventLog events;

  MovePicker(GamePosition position) {
    this.position = position;
    events = fold(position.events().events());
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

  Moment moment() {
    return Moment.at(events, events.last());
  }

  /** Adds a button for each move of the selected object. */
  void addButtons(StepPane pane, @Nullable Selection selection) {
    movesOn(selection)
        .map(MovePicker::button)
        .forEach(button -> pane.button(button.key(), button.label()));
  }

  /** The move of the selected object that has this key. */
  Optional<RaftMove> move(KeyPress key, @Nullable Selection selection) {
    return movesOn(selection).filter(choice -> key.is(button(choice).key())).findFirst();
  }

  /** For n and m, selects the next node or message; empty for other keys. */
  Optional<ViewOptions> selectNext(KeyPress key, ViewOptions options) {
    if (key.is('n') || key.is('m')) {
      List<Selection> all =
          key.is('n')
              ? position.nodes().stream().map(node -> select(node.name())).toList()
              : position.waiting().stream()
                  .<Selection>map(sent -> new Selection.OfHeld(position.events().heldId(sent)))
                  .toList();
      int present = Iterables.indexOf(all, one -> one.equals(options.selection()));
      return Optional.of(
          all.isEmpty() ? options : options.select(all.get((present + 1) % all.size())));
    }
    return Optional.empty();
  }

  String describe(@Nullable Selection selection) {
    return message(selection)
        .map(sent -> "To " + sent.name().to() + ": " + StepSentences.message(sent.message()))
        .or(() ->
            position.nodes().stream()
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
    return position.waiting().stream()
        .filter(sent -> new Selection.OfHeld(position.events().heldId(sent)).equals(selection))
        .findFirst();
  }

  private Stream<RaftMove> movesOn(@Nullable Selection selection) {
    RaftMove.MessageName selected = message(selection).map(Simulation.Sent::name).orElse(null);
    return position.choices().stream()
        .filter(move ->
            move.message() == null
                ? select(move.node()).equals(selection)
                : Objects.equals(move.message(), selected));
  }

  /** The reply of a delivered request is the likely next move. */
  Selection selectionAfter(RaftMove move) {
    return position.waiting().stream()
        .filter(sent ->
            move.kind() == RaftMove.Kind.DROP
                || (move.message() != null && sent.step() == position.steps()))
        .findFirst()
        .<Selection>map(sent -> new Selection.OfHeld(position.events().heldId(sent)))
        .orElse(select(move.node()));
  }
}
