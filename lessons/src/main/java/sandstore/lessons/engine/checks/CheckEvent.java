package sandstore.lessons.engine.checks;

import java.util.Optional;
import sandstore.lessons.script.ScreenPart;

/** A result of the {@link CheckEvaluator}. */
public sealed interface CheckEvent {
  /** A check became true. It stays ticked. */
  record Ticked(ScreenPart.Task task, String check) implements CheckEvent {}

  /**
   * A condition that must never be true became true.
   *
   * @param order the lab's order of the event after which it was true
   */
  record Broken(ScreenPart.Task task, String check, long order) implements CheckEvent {}

  /** The cluster has left the plan of the task, or the learner has made a mistake that it names. */
  record Hindered(ScreenPart.Task task, Obstacle obstacle) implements CheckEvent {}

  /** All checks of the task are met. */
  record Done(ScreenPart.Task task) implements CheckEvent {}

  /**
   * The right answer to a question is known.
   *
   * @param answer of the learner; empty if it was skipped
   * @param right a letter, or the middle of the right numbers; empty for a sentence
   * @param offPlan a slip may have changed the outcome
   */
  record Graded(
      ScreenPart.Question question,
      Optional<String> answer,
      String right,
      PredictionEvidence evidence,
      boolean offPlan)
      implements CheckEvent {
    Graded afterSlip() {
      return new Graded(question, answer, right, evidence, true);
    }
  }
}
