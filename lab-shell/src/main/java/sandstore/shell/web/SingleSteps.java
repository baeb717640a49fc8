// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import java.util.List;
import java.util.Optional;
import sandstore.lab.Lab;
import sandstore.lab.card.Card;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.syntax.LinePlayer;
import sandstore.lab.syntax.Statement;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.lessons.engine.driver.LessonSession;
import sandstore.lessons.script.TypedLine;

/**
 * Plays a command of a solution in the steps in which a reader makes it.
 *
 * <ul>
 *   <li>If the card names the key {@code N}, {@code clock run} becomes one {@code clock step} after
 *       another, until the task is done.
 *   <li>{@code deliver A -> B --until CONDITION} becomes one {@code deliver} for each message.
 * </ul>
 *
 * @param player runs and records one step
 */
record SingleSteps(Lab lab, LessonSession session, LinePlayer<TypedLine> player) {
  /** After so many steps, the command itself makes the rest. */
  private static final int MAX_STEPS = 60;

  /** Returns the result of the last step. */
  CommandResult play(Statement command) throws InterruptedException {
    Optional<CommandResult> last = Optional.empty();
    for (int steps = 0; steps < MAX_STEPS; steps++) {
      if (last.isPresent() && (last.get().status() != 0 || isDone(command))) {
        return last.get();
      }
      Optional<String> next = next(command);
      if (next.isEmpty()) {
        break;
      }
      last = Optional.of(player.play(TypedLine.of(next.get())));
    }
    return player.play(TypedLine.of(command.source()));
  }

  private Optional<String> next(Statement command) throws InterruptedException {
    if (command.source().equals("clock run")) {
      return Optional.of("clock step")
          .filter(step -> lab.view().clock().isStopped() && lab.card().text().contains("`N`"));
    }
    List<String> words = command.values();
    if (!command.name().equals("deliver")
        || words.size() != 5
        || !words.get(1).equals("->")
        || !words.get(3).equals("--until")) {
      return Optional.empty();
    }
    List<String> receivers = List.of(words.get(2).split(",", -1));
    var unused =
        becomesTrue(
            "held.exists(h, h.from == '%s' && h.to in ['%s'])"
                .formatted(words.get(0), String.join("', '", receivers)),
            "10s");
    return lab.view().heldMessages().held().stream()
        .filter(held -> held.from().name().equals(words.get(0)))
        .filter(held -> receivers.contains(held.to().name()))
        .map(Held::id)
        .findFirst()
        .map(id -> "deliver " + id);
  }

  private boolean isDone(Statement command) throws InterruptedException {
    if (command.name().equals("deliver")) {
      return becomesTrue(command.values().get(4), "1s");
    }
    session.checks().awaitResults();
    return lab.card().checklist().stream().noneMatch(tick -> tick.state() == Card.TickState.OPEN);
  }

  private boolean becomesTrue(String condition, String within) throws InterruptedException {
    TypedLine wait = TypedLine.of("wait " + condition + " within " + within);
    return session.player(reply -> {}).play(wait).status() == 0;
  }
}
