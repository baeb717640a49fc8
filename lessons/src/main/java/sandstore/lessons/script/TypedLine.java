package sandstore.lessons.script;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.ScriptLine;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.Word;

/**
 * A command in a lesson.
 *
 * @param fails it must fail, because the lesson shows a failure; written {@code ! mkdir /a}
 * @param line in the file, from 1
 * @param quiet it only prepares the cluster, so the lesson shows neither the line nor its reply
 */
public record TypedLine(String text, boolean fails, int line, boolean quiet) implements ScriptLine {
  /** A line that must succeed, and that has no place in the file. */
  public static TypedLine of(String text) {
    return new TypedLine(text, false, 0);
  }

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
    return !quiet && !beginsWith("wait");
  }

  /** Whether its first command begins with this phrase. */
  public boolean beginsWith(String phrase) {
    return statements().stream().limit(1).anyMatch(first -> first.beginsWith(phrase));
  }

  /** A command that {@code repeat} runs counts, too. */
  @Override
  public boolean runs(String... phrases) {
    return statements().stream().map(TypedLine::withoutRepeat).anyMatch(one -> one.runs(phrases));
  }

  private static Statement withoutRepeat(Statement statement) {
    List<Word> repeated =
        statement.arguments().stream()
            .dropWhile(word -> word.text().matches("--.*|[0-9]+"))
            .toList();
    return statement.runs("repeat") && !repeated.isEmpty() ? statement.with(repeated) : statement;
  }

  /** Each of its commands as a line of its own. */
  public List<String> commands() {
    return statements().stream().map(Statement::source).toList();
  }

  @Override
  public boolean allows(CommandResult result) {
    return fails ? result.hasFailed() : result.status() == 0;
  }

  /** Describes a result that the line does not allow, with its place in the file. */
  public String surprise(String file, CommandResult result) {
    return "%s:%s: `%s`%s: %s %s"
        .formatted(
            file,
            line,
            text,
            fails ? " was expected to fail" : "",
            result.outcome(),
            Style.strip(result.message()));
  }
}
