// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.machine;

import java.util.List;
import java.util.Map;
import sandstore.lessons.engine.machine.LessonStep.Kind;

/**
 * Everything that decides what a lesson does next. Immutable.
 *
 * @param place the present step, as an index of {@link LessonSteps}; during a restore, its target
 * @param stride that of the command that runs, or ran last
 * @param unread whether that command has shown something, so that the next card must wait
 * @param offPlan whether the cluster is not as the lesson expects; only a new one repairs that
 * @param restore the restore that runs, or ran last
 * @param answers the learner's answers on this screen, by question
 * @param grades the right answers that this screen has announced, by question
 * @param verdicts those whose card the learner has not seen, oldest first
 * @param summaryWaits whether a summary follows these verdicts
 */
public record LessonState(
    Phase phase,
    int place,
    Input.Stride stride,
    boolean unread,
    boolean offPlan,
    Restore restore,
    Map<String, String> answers,
    Map<String, String> grades,
    List<QuestionVerdict> verdicts,
    boolean summaryWaits) {
  /**
   * The way back to a place.
   *
   * @param from the first step whose effect the cluster lacks
   * @param cursor the next step to replay; past the target when the replay has ended
   * @param newClusters how many it has started; 0 if the running cluster is kept
   */
  public record Restore(Purpose purpose, int from, int cursor, int newClusters) {
    /** Whether the running cluster is replaced. */
    public boolean newCluster() {
      return newClusters > 0;
    }

    Restore at(int next) {
      return new Restore(purpose, from, next, newClusters);
    }

    /** The checks need their whole screen, and a local file outlasts its cluster. */
    boolean replays(LessonSteps steps, int place) {
      LessonStep step = steps.get(place);
      return step.is(Kind.SCREEN, Kind.QUESTION)
          ? step.screen() >= steps.get(from).screen()
          : step.runs("sample") || (place >= from && step.is(Kind.LINE, Kind.TASK, Kind.EXPECT));
    }
  }

  /** What follows a restore. */
  public enum Purpose {
    /** The learner begins at that place. */
    ARRIVE,
    RETRY,
    /** The lab does the task. */
    SKIP,
    /** The lesson goes on. */
    TIDY
  }

  /**
   * The state before {@link Input.Verb#START}.
   *
   * @param place the start of a screen, or a task
   * @param answers those that the learner has given on that screen before
   */
  public static LessonState initial(int place, Map<String, String> answers) {
    return new LessonState(
        Phase.NOT_READY,
        place,
        Input.Stride.CARD,
        false,
        false,
        new Restore(Purpose.ARRIVE, 0, 0, 1),
        Map.copyOf(answers),
        Map.of(),
        List.of(),
        false);
  }
}
