package sandstore.lessons.engine;

/** A lesson that was played without a learner did not go as it says. */
final class TrialException extends Exception {
  private static final long serialVersionUID = 1L;

  TrialException(String message) {
    super(message);
  }
}
