// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.machine;

import java.util.List;
import java.util.Optional;
import sandstore.lessons.script.TypedLine;

/**
 * The smallest piece of a lesson that the machine plays.
 *
 * @param screen from 0
 * @param part the index among the screen's parts; -1 before the first part, and their number after
 *     the last
 * @param hasText whether its card has something to read
 * @param line present in a step of the kind {@code LINE}
 */
public record LessonStep(
    Kind kind, int screen, int part, boolean hasText, Optional<TypedLine> line) {
  /**
   * A block of commands is one {@code BLOCK}, a {@code LINE} for each command, and a {@code TEXT}.
   */
  public enum Kind {
    SCREEN,
    CARD,
    BLOCK,
    LINE,
    TEXT,
    QUESTION,
    /** A task for the learner. */
    TASK,
    /** Checks that the cluster meets by itself. */
    EXPECT,
    SCREEN_END
  }

  /** Whether it is of one of these kinds. */
  public boolean is(Kind... kinds) {
    return List.of(kinds).contains(kind);
  }

  /** Whether it is a line that begins with this command. */
  public boolean runs(String command) {
    return line.filter(typed -> typed.beginsWith(command)).isPresent();
  }
}
