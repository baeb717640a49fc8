package sandstore.lessons.work;

import java.util.Optional;
import sandstore.lab.condition.JobState;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;

/**
 * Gets the same calls as a {@link sandstore.lessons.engine.checks.CheckEvaluator}, in the same
 * order, one at a time. {@code after} is the order of the last event that the evaluator had
 * processed.
 */
public interface PassWriter {
  /** Writes nothing. */
  PassWriter NONE = new PassWriter() {};

  /** An event, and the view after it. */
  default void onEvent(LabEvent event, ClusterView view) {}

  /** The learner has reached a task or a question. */
  default void reached(long after, String part, ClusterView now) {}

  /**
   * The learner has answered a question.
   *
   * @param choice empty if the question was skipped
   */
  default void answered(long after, String question, Optional<String> choice) {}

  /** A condition has read the state of a background job. */
  default void job(long after, long number, JobState state) {}

  /** The learner has skipped a task, so the events must not complete it when they are graded. */
  default void skipped(String task) {}
}
