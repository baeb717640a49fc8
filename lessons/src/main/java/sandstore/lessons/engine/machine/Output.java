// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.machine;

import java.util.Optional;

/**
 * Something that the driver must do: show a card, run a line, or restore the cluster.
 *
 * @param step the step that it is about
 * @param verdict present in the actions that name a verdict
 */
public record Output(Action action, LessonStep step, Optional<QuestionVerdict> verdict) {
  /** An action that can fail says so. All others succeed, unless they are interrupted. */
  public enum Action {
    BEGIN_SCREEN,
    OPEN_CARD,
    /** Fails while the learner has not read all pages of the text before a block. */
    REQUIRE_TEXT_READ,
    /** Fails if the line does. */
    RUN_LINE,
    SHOW_PART,
    ASK,
    /** Passes the answer in the state, or the lack of one, to the checks. */
    RECORD_ANSWER,
    BEGIN_TASK,
    /** Fails if the checks are not met in time. */
    AWAIT_CHECKS,
    /** Says what the open task still lacks. */
    REFUSE_OPEN_TASK,
    AWAIT_VERDICTS,
    /** Prints a new verdict, and saves its grade. */
    RECORD_VERDICT,
    SHOW_VERDICT,
    SHOW_SUMMARY,
    END_SCREEN,
    /** Ends the guided screens, or all. */
    FINISH,
    /** Takes back the unplanned faults of a task. Fails in a dead end. */
    TIDY_AFTER_TASK,
    /** The same for the time in which the learner has read a card. */
    TIDY_AFTER_TEXT,
    WARN_OFF_PLAN,
    /** Fails unless the cluster is then as it was at the start of the task. */
    UNDO_FAULTS,
    /** Removes the cluster, and starts the lesson's usual one unless the step starts another. */
    NEW_CLUSTER,
    /** The replay of a step shows nothing. It fails if a line or a solution does. */
    REPLAY,
    END_REPLAY,
    /** Begins the checks again on a cluster that could not be restored. */
    ABANDON_REPLAY,
    REPORT_RETRY,
    /** Opens the card of the step again, with new values. */
    REOPEN_CARD,
    /** Like {@link #BEGIN_TASK}, but it prints no text. */
    RESUME_TASK,
    /** Does a skipped task. Fails if its solution does. */
    SOLVE,
    REPORT_SKIP
  }
}
