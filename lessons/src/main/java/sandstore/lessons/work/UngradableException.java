package sandstore.lessons.work;

/** A learner's work cannot be graded: it is damaged, of a newer lab, or of another lesson. */
public final class UngradableException extends Exception {
  /**
   * @param reason continues a sentence that begins with "it": "is damaged"
   */
  public UngradableException(String reason) {
    super(reason);
  }

  public String reason() {
    return String.valueOf(getMessage());
  }
}
