package sandstore.shell.reply;

import com.google.common.base.Strings;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;

/**
 * The position of a command in a script.
 *
 * @param file the script; empty for {@code -c}
 * @param line of the file, from 1
 * @param number of the command among those that ran, from 1; 0 if none ran
 * @param command as typed
 */
public record ScriptPosition(String file, int line, int number, String command) {
  private static final int LONGEST = 100;

  /** {@code at night.lab:41: kill node9}, or {@code in command 3: kill node9}. */
  public String words() {
    String where =
        !file.isEmpty() ? "at " + file + ":" + line : number > 0 ? "in command " + number : "in -c";
    String shown = Style.sanitize(command);
    return where + ": " + (shown.length() > LONGEST ? shown.substring(0, LONGEST) + ".." : shown);
  }

  /** Adds this position to the fields of a failure. Other replies are not changed. */
  public Reply in(Reply reply) {
    if (!(reply instanceof Reply.Result result)) {
      return reply;
    }
    return result
        .as(CommandResult.Failed.class)
        .map(f ->
            new CommandResult.Failed(
                f.status(),
                f.outcome(),
                f.message(),
                f.hint(),
                Strings.emptyToNull(file),
                line,
                command))
        .map(placed -> new Reply.Result(placed, result.text(), result.json()))
        .orElse(result);
  }
}
