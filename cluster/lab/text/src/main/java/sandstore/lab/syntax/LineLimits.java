// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.syntax;

import java.util.function.Predicate;
import sandstore.lab.text.TypographicCharacters;

/** The limits of a command line, wherever it is entered. Pure. */
public final class LineLimits {
  /** The most characters of a line. A line break inside quotes does not end the line. */
  public static final int MAX_LENGTH = 1 << 20;

  /** The most levels of {@code repeat}, and of the parts of a condition. */
  public static final int MAX_NESTING = 100;

  /** The refusal of a line past {@link #MAX_LENGTH}. */
  public static final String TOO_LONG = "a command line has at most " + MAX_LENGTH + " characters";

  /** The refusal of a line past {@link #MAX_NESTING}. */
  public static final String TOO_DEEP =
      "a command line can be nested at most " + MAX_NESTING + " deep";

  private static final int MAX_MESSAGE = 10_000;
  private static final int KEPT_AT_EACH_END = 150;

  private LineLimits() {}

  /** Throws {@link UsageException} if the statement nests too many commands. */
  public static void requireNesting(Statement statement) {
    Predicate<Word> nests =
        word -> TypographicCharacters.plain(word.text()).equalsIgnoreCase("repeat");
    if (nests.test(statement.words().get(0))
        && statement.words().stream().filter(nests).count() > MAX_NESTING) {
      throw new UsageException(TOO_DEEP, "use one repeat with a larger number");
    }
  }

  /** Leaves out the middle of a message that quotes a very long line. */
  public static String shorten(String message) {
    return message.length() <= MAX_MESSAGE
        ? message
        : message.substring(0, message.offsetByCodePoints(0, KEPT_AT_EACH_END))
            + " .. "
            + message.substring(message.offsetByCodePoints(message.length(), -KEPT_AT_EACH_END));
  }
}
