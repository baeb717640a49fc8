package sandstore.shell.input;

import java.util.List;
import java.util.StringJoiner;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.UsageException;
import sandstore.shell.reply.ReplyPrinter;
import sandstore.wire.text.English;

/**
 * Runs what was entered at the prompt: one line, or several pasted lines. Pasted lines run one
 * after the other, up to the first failure.
 *
 * @param runner runs one line
 * @param stopped whether Ctrl-C was pressed since the text was entered
 * @param leaves whether a line leaves the prompt
 * @param printer gets the outcome of each line
 * @param history gets each pasted line that succeeded; after a failure the other lines are one
 *     entry
 */
public record EnteredText(
    Runner runner,
    BooleanSupplier stopped,
    Predicate<String> leaves,
    ReplyPrinter printer,
    Consumer<String> history) {
  private static final CommandResult STOPPED =
      new CommandResult(1, "not run: stopped by Ctrl-C", "");

  /** Runs one line. */
  public interface Runner {
    CommandResult run(String line) throws InterruptedException;
  }

  /** Returns false if the user leaves. */
  public boolean run(String text) throws InterruptedException {
    if (text.indexOf('\n') >= 0) {
      return runAll(text);
    }
    if (leaves.test(text)) {
      return false;
    }
    if (!text.isEmpty()) {
      printer.ended(withFullStopHint(text, runner.run(text)));
    }
    return true;
  }

  /** A refused line may have been copied with the full stop of its sentence. */
  private static CommandResult withFullStopHint(String line, CommandResult outcome) {
    String word = line.substring(line.lastIndexOf(' ') + 1);
    boolean copied =
        outcome.status() == 2 && word.matches(".*\\w\\.") && outcome.message().contains(word);
    return copied
        ? new CommandResult(2, outcome.message(), "leave out the full stop at the end")
        : outcome;
  }

  private boolean runAll(String text) throws InterruptedException {
    List<Statement> commands;
    try {
      commands = CommandLineParser.parse(text);
    } catch (UsageException e) {
      history.accept(text);
      String message = "line " + e.line() + ": " + e.getMessage() + "; nothing was run";
      printer.ended(new CommandResult(2, message, e.hint()));
      return true;
    }
    for (int i = 0; i < commands.size(); i++) {
      Statement command = commands.get(i);
      String line = command.source();
      if (leaves.test(line)) {
        return false;
      }
      CommandResult outcome = STOPPED;
      if (!stopped.getAsBoolean()) {
        printer.accept(new Reply.Note("> " + Style.sanitize(line)));
        outcome = command.withAmbiguityHint(runner.run(line));
      }
      if (outcome.status() != 0) {
        history.accept(text(commands.subList(i, commands.size())));
        printer.ended(withLineNumber(outcome, command.line(), commands.size() - i - 1));
        return true;
      }
      printer.ended(outcome);
      history.accept(line);
    }
    return true;
  }

  private static String text(List<Statement> commands) {
    return commands.stream().map(Statement::source).collect(Collectors.joining("\n"));
  }

  private static CommandResult withLineNumber(CommandResult outcome, int number, int left) {
    StringJoiner hint = new StringJoiner("; ");
    if (!outcome.hint().isEmpty()) {
      hint.add(outcome.hint());
    }
    if (left > 0) {
      hint.add(English.count(left, "command after it was", "commands after it were") + " not run");
      hint.add("the up arrow brings them back");
    }
    return new CommandResult(
        outcome.status(), "line " + number + ": " + outcome.message(), hint.toString());
  }
}
