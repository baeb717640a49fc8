// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.trial;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import sandstore.lab.card.Card;
import sandstore.lab.reply.CommandResult;
import sandstore.lessons.engine.driver.LessonSession;
import sandstore.lessons.engine.input.OffScriptException;
import sandstore.lessons.script.TypedLine;
import sandstore.wire.NodeId;

/** The interface in front of a simulated learner. */
public interface LearnerScreen {
  /** Runs a line that the learner types. */
  CommandResult type(String line);

  /**
   * Runs a line that the lesson has given the learner. It reaches no local file, because others may
   * have written the lesson.
   */
  default CommandResult typeForLesson(LessonSession session, TypedLine line)
      throws InterruptedException {
    return session.player(reply -> {}).play(line);
  }

  /** The lesson waits at this card. A task comes twice: open, and done. */
  default void read(Card card) throws OffScriptException {}

  /** The node that should lead when the lesson begins, if that can be chosen. */
  default Optional<NodeId> firstLeader() {
    return Optional.empty();
  }

  /** Whether the learner also takes the task that names no command, and reads the summaries. */
  default boolean readsToTheEnd() {
    return true;
  }

  /** The letter to answer. A verdict repeats the answer, so the longest makes the longest card. */
  default String choose(List<Card.Option> choices) {
    return Collections.max(choices, Comparator.comparingInt(choice -> choice.text().length()))
        .letter();
  }
}
