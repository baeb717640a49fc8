// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.input;

import java.io.IOException;
import java.util.List;
import sandstore.lab.CommandContext;
import sandstore.lab.Lab;
import sandstore.lab.SessionExtension;
import sandstore.lab.syntax.UsageException;

/**
 * What a learner goes through card by card: a lesson, a quiz, or the review. Each method is the
 * command of that name, and throws a {@link UsageException} if that command does not apply now.
 */
public interface CardSequence extends SessionExtension {
  /**
   * The sequence whose card is shown. A quiz or the review stands in front of a lesson.
   *
   * @throws UsageException if there is none
   */
  static CardSequence inFront(Lab lab) {
    return lab.extension()
        .front()
        .filter(CardSequence.class::isInstance)
        .map(CardSequence.class::cast)
        .orElseThrow(CardSequence::noLesson);
  }

  /** The error of a command that needs a lesson. */
  static UsageException noLesson() {
    return new UsageException(
        "no lesson is being played", "lesson list shows them; lesson start first-hour");
  }

  /** Continues with the next card. */
  void next(CommandContext context) throws InterruptedException, IOException;

  /** Shows the previous card again. Nothing runs. */
  void back(CommandContext context);

  /** Shows the present question or task again. */
  void task(CommandContext context);

  /** Continues without the learner's answer or work. */
  default void skip(CommandContext context) throws InterruptedException, IOException {
    next(context);
  }

  /**
   * Answers the open question with a letter, the words of a choice, a number, a sentence, or the
   * votes of a class.
   */
  void answer(CommandContext context, List<String> words) throws InterruptedException, IOException;
}
