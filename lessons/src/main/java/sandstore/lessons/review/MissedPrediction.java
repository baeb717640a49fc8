// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.review;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import sandstore.lessons.catalog.LearnerProgress;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonTexts;
import sandstore.lessons.script.ScreenPart;

/**
 * A question of the course that the learner got wrong.
 *
 * @param lesson with neutral phrases in place of the values of a run
 * @param graded the first answer, and what the cluster did in that run
 */
public record MissedPrediction(
    Lesson lesson, ScreenPart.Question question, LearnerProgress.Prediction graded) {
  /**
   * Those that no review has settled, oldest first. {@code finished} is from {@link
   * PracticeProgress}.
   */
  public static List<MissedPrediction> open(LearnerProgress progress, Set<String> finished) {
    return progress.predictions().stream()
        .filter(graded -> !graded.right())
        .flatMap(MissedPrediction::find)
        .filter(missed -> !finished.contains(missed.progressName()))
        .toList();
  }

  /**
   * Finds nothing for a lesson from another course, or for a line of the progress file that names
   * no answer.
   */
  private static Stream<MissedPrediction> find(LearnerProgress.Prediction graded) {
    return LessonCatalog.lessons().stream()
        .filter(lesson -> graded.of().startsWith(lesson.id() + "/"))
        .map(LessonTexts::withoutRun)
        .flatMap(lesson ->
            lesson
                .question(graded.question())
                .filter(question -> question.accepts(graded.was()))
                .map(question -> new MissedPrediction(lesson, question, graded))
                .stream());
  }

  /** Its name in {@link PracticeProgress}. */
  String progressName() {
    return "review/" + graded.of();
  }
}
