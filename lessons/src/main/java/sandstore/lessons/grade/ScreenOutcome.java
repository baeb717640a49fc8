package sandstore.lessons.grade;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import sandstore.lessons.work.HelpTaken;

/**
 * The result of a pass through a screen.
 *
 * @param lesson its id
 * @param screen from 1
 * @param done ids of tasks that were done
 * @param broken checks that must never be true, and were
 * @param predictions and other questions, in the lesson's order
 * @param help empty if the pass does not show it
 * @param claimed how many tasks and questions the learner's lab counted as completed
 * @param fingerprint hash of its events; empty if there were none
 */
public record ScreenOutcome(
    String lesson,
    int screen,
    List<String> done,
    List<String> broken,
    List<Prediction> predictions,
    Optional<List<HelpTaken>> help,
    int claimed,
    String fingerprint) {
  /**
   * An answer to a question.
   *
   * @param asked false if the learner skipped the question or did not reach it
   * @param said the first answer
   * @param verdict whether it is right, by the events; empty if that is not known, or if a slip may
   *     have changed it
   * @param was the right answer, by the events; empty if that is not known
   */
  record Prediction(
      String question,
      boolean asked,
      Optional<String> said,
      Optional<Boolean> verdict,
      Optional<String> was) {
    boolean graded() {
      return verdict.isPresent();
    }

    boolean right() {
      return verdict.orElse(false);
    }
  }

  /** How often the learner took such help; empty if these passes do not show that. */
  static Optional<Long> count(Collection<ScreenOutcome> screens, Predicate<HelpTaken> counted) {
    return screens.isEmpty() || screens.stream().anyMatch(screen -> screen.help().isEmpty())
        ? Optional.empty()
        : Optional.of(
            screens.stream()
                .flatMap(screen -> screen.help().orElseThrow().stream())
                .filter(counted)
                .count());
  }

  Prediction prediction(String question) {
    return predictions.stream()
        .filter(one -> one.question().equals(question))
        .findFirst()
        .orElseThrow();
  }

  boolean took(String task, String what) {
    return help.orElse(List.of()).contains(new HelpTaken(task, what));
  }

  /** How many tasks were done and questions answered, by the events. */
  int completed() {
    return done.size() + (int) predictions.stream().filter(Prediction::asked).count();
  }
}
