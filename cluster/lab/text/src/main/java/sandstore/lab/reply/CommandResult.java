package sandstore.lab.reply;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The final result of a command line.
 *
 * @param status 0 success, 1 definite failure or failed expectation, 2 usage error, 3 unknown
 *     outcome, 70 internal error
 * @param message one line for the user; empty on success
 * @param hint what to do; may be empty
 */
public record CommandResult(int status, String message, String hint) {
  public static final CommandResult OK = new CommandResult(0, "", "");

  /** The message of a line that Ctrl-C has stopped begins with these words. */
  public static final String INTERRUPTED = "stopped by Ctrl-C";

  /** Whether the line was tried and got no OK. A refused line was never tried. */
  public boolean hasFailed() {
    return status == 1 || status == 3;
  }

  public boolean wasInterrupted() {
    return message.startsWith(INTERRUPTED);
  }

  /** One word for the status. */
  public String outcome() {
    return switch (status) {
      case 0 -> "ok";
      case 1 -> "failed";
      case 2 -> "refused";
      case 3 -> "unknown";
      default -> "mistake of the lab";
    };
  }

  /** The failure for {@code --json}, as a result of kind {@code failure}. */
  public Reply.Result result() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("status", status);
    fields.put("outcome", outcome());
    fields.put("message", Style.strip(message));
    fields.put("hint", Style.strip(hint));
    return new Reply.Result("failure", fields, List.of(), true);
  }
}
