// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.review;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sandstore.lab.card.Card;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.reply.Markup;
import sandstore.lessons.engine.LearnerProgress;
import sandstore.lessons.engine.LessonCatalog;
import sandstore.lessons.page.MarkdownText;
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
   * no choice.
   */
  private static Stream<MissedPrediction> find(LearnerProgress.Prediction graded) {
    return LessonCatalog.lessons().stream()
        .filter(lesson -> graded.of().startsWith(lesson.id() + "/"))
        .map(LessonTexts::withoutRun)
        .flatMap(
            lesson ->
                lesson
                    .question(graded.question())
                    .filter(question -> question.choices().containsKey(graded.was()))
                    .map(question -> new MissedPrediction(lesson, question, graded))
                    .stream());
  }

  /** Markdown: where the question was asked, and as much of the text before it as fits a card. */
  String situation() {
    Lesson.Screen screen =
        lesson.screens().stream()
            .filter(one -> one.parts().contains(question))
            .findFirst()
            .orElseThrow();
    String place =
        "From the lesson `"
            + lesson.id()
            + "`, part *"
            + Markup.markdown(screen.title())
            + "*"
            + (lesson.setup().nodes() == 0
                ? "."
                : ". The lesson began with "
                    + EventSentence.count(lesson.setup().nodes(), "node")
                    + ".");
    List<String> paragraphs =
        screen
            .parts(ScreenPart.Prose.class)
            .filter(prose -> prose.line() < question.line())
            .map(prose -> prose.markdown().strip())
            .toList();
    return IntStream.range(0, paragraphs.size())
        .mapToObj(
            first ->
                place + "\n\n" + String.join("\n\n", paragraphs.subList(first, paragraphs.size())))
        .filter(text -> MarkdownText.lines(text, Card.COLUMNS).size() <= Card.ROWS)
        .findFirst()
        .orElse(place);
  }

  /** Its name in {@link PracticeProgress}. */
  String progressName() {
    return "review/" + graded.of();
  }
}
