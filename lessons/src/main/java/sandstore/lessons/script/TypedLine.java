package sandstore.lessons.script;

import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Style;

/**
 * A command in a lesson.
 *
 * @param fails it must fail, because the lesson shows a failure; written {@code ! mkdir /a}
 * @param line in the file, from 1
 * @param quiet it only prepares the cluster, so the lesson shows neither the line nor its reply
 */
public record TypedLine(String text, boolean fails, int line, boolean quiet) {
  /** A line that is shown. */
  public TypedLine(String text, boolean fails, int line) {
    this(text, fails, line, false);
  }

  /** The expressions in its braces. They are values of the run only from format 5 on. */
  public Stream<String> expressions() {
    return Placeholders.in(text).stream().filter(Placeholder::closed).map(Placeholder::expression);
  }

  /**
   * The line with values in place of its braces. A list is joined by commas. The braces stay if
   * there is no value, or if it is more than one word of a command.
   */
  public TypedLine filled(Function<String, Optional<String>> value) {
    String command =
        Placeholders.fill(
            text,
            brace ->
                value
                    .apply(brace.expression())
                    .map(words -> words.replaceAll(", | and ", ","))
                    .filter(word -> word.matches("[\\w./,-]+"))
                    .or(() -> Optional.of("{" + brace.expression() + "}")));
    return new TypedLine(command, fails, line, quiet);
  }

  /** Whether learners see the line. A line that only waits is never shown. */
  public boolean isShown() {
    return !quiet && !text.startsWith("wait ");
  }

  /** Whether a failure with this result is the one that {@link #fails} announces. */
  public boolean excuses(CommandResult result) {
    return fails
        && (result.status() == 1 || result.status() == 3); // a refused line was never tried
  }

  /** How the result differs from what the lesson says, with the place; empty if it does not. */
  public Optional<String> surprise(String file, CommandResult result) {
    String ending = result.outcome() + " " + Style.strip(result.message());
    return (fails ? excuses(result) : result.status() == 0)
        ? Optional.empty()
        : Optional.of(
            "%s:%s: `%s`%s: %s"
                .formatted(file, line, text, fails ? " was expected to fail" : "", ending));
  }

  /** Whether the line starts a cluster. */
  public boolean startsCluster() {
    return text.startsWith("up ");
  }
}
