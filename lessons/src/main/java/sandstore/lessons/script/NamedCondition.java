package sandstore.lessons.script;

import java.util.Locale;

/**
 * A condition of a task or question.
 *
 * @param name of a check or a choice; empty for {@code when}
 * @param condition a CEL expression; for {@code type} a command
 * @param line where the condition begins, from 1
 * @param column where the condition begins, from 1
 */
public record NamedCondition(Kind kind, String name, String condition, int line, int column) {
  /** What a condition is for. */
  public enum Kind {
    /** Must become true once. */
    CHECK,
    /** Must be true when the task is done. */
    HOLD,
    /** Must never be true. */
    NEVER,
    /** When it is true, the learner has left the task's path, and should start again. */
    STUCK,
    /** When it is true, a prediction can be graded. */
    WHEN,
    /** True if this choice is the right one. */
    RIGHT,
    /** Like {@link #TYPE}, but only a hint shows it. It may end with {@code if CONDITION}. */
    STEP,
    /** Not a condition: a text that says what the open check of that name lacks. */
    NEEDS,
    /** Not a condition: a command that meets the check of that name. */
    TYPE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The name of a check, as learners read it. */
  public static String words(String name) {
    return name.replace('-', ' ');
  }

  /** An error at this position of the condition. */
  LintError at(String file, int position, String message) {
    return LintError.in(condition, position, file, line, column, message);
  }
}
