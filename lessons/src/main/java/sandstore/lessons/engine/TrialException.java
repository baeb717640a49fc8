package sandstore.lessons.engine;

/** A lesson that was played without a learner did not go as it says. */
final class TrialException extends Exception {
  TrialException(String message) {
    super(message);
  }
}
