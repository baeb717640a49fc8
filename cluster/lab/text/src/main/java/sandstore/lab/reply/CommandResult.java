package sandstore.lab.reply;

import org.jspecify.annotations.Nullable;

/**
 * The final result of a command line.
 *
 * @param status 0 success, 1 definite failure or failed expectation, 2 usage error, 3 unknown
 *     outcome, 70 internal error
 * @param message one line for the user; empty on success
 * @param hint what to do; may be empty
 * @param wasInterrupted whether Ctrl-C has stopped the line
 */
public record CommandResult(int status, String message, String hint, boolean wasInterrupted) {
  public static final CommandResult OK = new CommandResult(0, "", "");

  /** The message of a line that Ctrl-C has stopped begins with these words. */
  public static final String INTERRUPTED = "stopped by Ctrl-C";

  /** The result of a line that Ctrl-C has not stopped. */
  public CommandResult(int status, String message, String hint) {
    this(status, message, hint, false);
  }

  /** The result of a line that was interrupted. Its message begins with {@code how}. */
  public static CommandResult stopped(String how, int status, String hint) {
    String outcome = status == 3 ? "; what was under way may have happened" : "";
    return new CommandResult(status, how + outcome, hint, true);
  }

  /** The message with other words for Ctrl-C. A command's own account of its stop stays. */
  public String stoppedAs(String how) {
    return equals(stopped(INTERRUPTED, status, hint))
        ? stopped(how, status, hint).message
        : message;
  }

  /**
   * Any command has failed. Failures go to standard output, like results.
   *
   * @param status the exit status
   * @param outcome {@code failed} for status 1, {@code refused} for 2, {@code unknown} for 3, and
   *     {@code mistake of the lab} for 70, an internal error
   * @param hint what to do next, or empty
   * @param file the script
   * @param line the position in a script
   * @param command the text of the failed command of a script
   */
  @ResultKind("failure")
  public record Failed(
      int status,
      String outcome,
      String message,
      String hint,
      @Nullable String file,
      @Nullable Integer line,
      @Nullable String command) {}

  /** Whether the line was tried and got no OK. A refused line was never tried. */
  public boolean hasFailed() {
    return status == 1 || status == 3;
  }

  public CommandResult withMessage(String text) {
    return new CommandResult(status, text, hint, wasInterrupted);
  }

  public CommandResult withHint(String text) {
    return new CommandResult(status, message, text, wasInterrupted);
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
    return new Reply.Result(
        new Failed(status, outcome(), Style.strip(message), Style.strip(hint), null, null, null));
  }
}
