package sandstore.shell.reply;

import java.util.LinkedHashMap;
import java.util.Map;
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
    if (!(reply instanceof Reply.Result result) || !result.kind().equals("failure")) {
      return reply;
    }
    Map<String, Object> fields = new LinkedHashMap<>(result.fields());
    if (!file.isEmpty()) {
      fields.put("file", file);
    }
    fields.put("line", line);
    fields.put("command", command);
    return new Reply.Result(result.kind(), fields, result.text(), result.json());
  }
}
