// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.machine;

/**
 * The states of a lesson. In a busy state, the machine waits for the result of its last outputs. In
 * the others, it waits for the learner.
 */
public enum Phase {
  /** Busy: the lab shows a text, or runs a line of the lesson. */
  PLAYING,
  /** Busy: a task is done, and the verdict on its prediction may still come. */
  GRADING,
  /** Busy: the lab takes back the faults that the next cards do not expect. */
  TIDYING,
  /** Busy: the lab takes faults back in place, or starts a new cluster. */
  RESTORING,
  /** Busy: the lab plays earlier steps again, and shows nothing of them. */
  REPLAYING,
  /** Busy: the lab does a task that the learner has skipped. */
  SOLVING,

  /** The learner reads a card. The present step has not begun. */
  READING,
  /** A question is open. */
  ASKING,
  /** A task is open. */
  WORKING,
  /** All checks of the task are met. */
  TASK_DONE,
  /** A line of the lesson has failed. */
  LINE_FAILED,
  /** Something that the lesson expects has not happened in time. */
  NOT_YET,
  /** All parts of the screen were shown, and another screen follows. */
  SCREEN_END,
  /** All screens were shown. The learner may go on to use the cluster. */
  FINISHED,
  /** A restore has failed or was interrupted, so the cluster is in no defined state. */
  NOT_READY,
  /** The lab has stopped the idle cluster. */
  STOPPED;

  /** Whether the next input must be the result of the last outputs. */
  public boolean isBusy() {
    return compareTo(READING) < 0;
  }
}
