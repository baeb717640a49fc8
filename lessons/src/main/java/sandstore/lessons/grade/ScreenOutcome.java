package sandstore.lessons.grade;

import java.util.List;
import java.util.Optional;

/**
 * The result of a pass through a screen.
 *
 * @param lesson its id
 * @param screen from 1
 * @param done ids of tasks that were done
 * @param broken checks that must never be true, and were
 * @param predictions and other questions, in the lesson's order
 * @param claimed how many tasks and questions the learner's lab counted as completed
 * @param fingerprint hash of its events; empty if there were none
 */
record ScreenOutcome(
    String lesson,
    int screen,
    List<String> done,
    List<String> broken,
    List<Prediction> predictions,
    int claimed,
    String fingerprint) {
  /**
   * An answer to a question.
   *
   * @param asked false if the learner skipped the question or did not reach it
   * @param said the first answer
   * @param was the right answer, by the events; empty if it is not known, or if a slip may have
   *     changed it
   */
  record Prediction(String question, boolean asked, Optional<String> said, Optional<String> was) {
    boolean graded() {
      return said.isPresent() && was.isPresent();
    }

    boolean right() {
      return graded() && said.equals(was);
    }
  }

  /** How many tasks were done and questions answered, by the events. */
  int completed() {
    return done.size() + (int) predictions.stream().filter(Prediction::asked).count();
  }
}
