package sandstore.lab.condition;

/** The text of a condition does not compile. */
public final class ConditionException extends Exception {
  private final int position;
  private final String hint;

  ConditionException(String message, int position, String hint) {
    super(message);
    this.position = position;
    this.hint = hint;
  }

  /** The position of the mistake, in characters from 0. */
  public int position() {
    return position;
  }

  /** How to correct the mistake. It often lists the known names. */
  public String hint() {
    return hint;
  }
}
