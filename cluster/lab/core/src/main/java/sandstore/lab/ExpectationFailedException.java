package sandstore.lab;

/** A condition that {@code expect} or {@code wait} was given did not come true in time. */
public final class ExpectationFailedException extends RuntimeException {
  /**
   * @param message names the condition, and says what was seen instead
   */
  public ExpectationFailedException(String message) {
    super(message);
  }
}
