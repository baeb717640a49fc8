// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.machine;

/**
 * What moves a lesson: a command of the learner, a result of the checks, or a signal of the lab.
 */
public sealed interface Input {
  /**
   * A command of the learner.
   *
   * @param change what has happened to the cluster since the open task began
   * @param letter the stored form of an {@code ANSWER}; otherwise empty
   */
  record Command(Verb verb, Stride stride, Change change, String letter) implements Input {}

  /** All checks of the task with this id are met. */
  record TaskDone(String task) implements Input {}

  /** The cluster has decided a question. */
  record Graded(QuestionVerdict verdict) implements Input {}

  /** The first three are results of the last outputs. */
  enum Signal implements Input {
    SUCCEEDED,
    FAILED,
    /** The learner has pressed Ctrl-C, so the machine must try nothing else. */
    INTERRUPTED,
    IDLE_SHUTDOWN
  }

  /** The commands that move a lesson. */
  enum Verb {
    /** Brings a new cluster to the place of the initial state. */
    START,
    NEXT,
    /** The learner has turned to the next page of a long card. */
    TURN_PAGE,
    ANSWER,
    SKIP,
    RETRY,
    RESET
  }

  /** How far a command moves. */
  enum Stride {
    /** To the next card, for an interface that draws cards. */
    CARD,
    /** To the next question, task or end of a screen, for scripts and the plain prompt. */
    INPUT
  }

  /** How the cluster differs from the start of a task. */
  enum Change {
    NONE,
    /** Only by faults, which have had no lasting effect. */
    FAULTS,
    OTHER
  }
}
