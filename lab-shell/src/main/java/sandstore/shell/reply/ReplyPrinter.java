package sandstore.shell.reply;

import java.util.List;
import java.util.function.Consumer;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;

/** Shows the replies of commands. Any thread may call it. */
public interface ReplyPrinter extends Consumer<Reply> {
  /** The message and the hint of a failure, with styles; nothing after a success. */
  static List<String> failure(CommandResult outcome) {
    if (outcome.status() == 0) {
      return List.of();
    }
    Style style = outcome.status() == 2 ? Style.WARN : Style.BAD;
    String message = style.of(outcome.outcome()) + ": " + Style.sanitizeStyled(outcome.message());
    return outcome.hint().isEmpty()
        ? List.of(message)
        : List.of(message, Style.DIM.of("  " + Style.sanitizeStyled(outcome.hint())));
  }

  /** A command has ended: prints its failure, if it failed. */
  void ended(CommandResult outcome);

  /** The same for a command of a script: prints also its position. */
  default void ended(CommandResult outcome, ScriptPosition position) {
    ended(outcome);
  }
}
