package sandstore.lab.syntax;

/** The input is invalid, or the command is not possible now. Nothing was changed. */
public final class UsageException extends RuntimeException {
  private final String hint;
  private final int line;
  private final String typed;

  /**
   * @param message one line that says what is wrong, without a full stop
   * @param hint what to do, or empty
   */
  public UsageException(String message, String hint) {
    this(message, hint, 0, "");
  }

  UsageException(String message, String hint, int line, String typed) {
    super(message);
    this.hint = hint;
    this.line = line;
    this.typed = typed;
  }

  public UsageException(String message) {
    this(message, "");
  }

  public String hint() {
    return hint;
  }

  /** The line number of the error, from 1; 0 if it is not known. */
  public int line() {
    return line;
  }

  /** The text of that line; empty if it is not known. */
  public String typed() {
    return typed;
  }
}
