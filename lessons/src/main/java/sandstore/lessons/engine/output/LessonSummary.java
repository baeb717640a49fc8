// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.output;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sandstore.lessons.catalog.LearnerProgress;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.catalog.PuzzleText;
import sandstore.lessons.catalog.Recommendation;
import sandstore.lessons.script.Lesson;
import sandstore.wire.text.English;

/** The text at the end of a lesson, and at the end of its guided screens. Pure. */
public final class LessonSummary {
  private LessonSummary() {}

  /** The Markdown that follows this screen, from 0. */
  public static String after(int screen, Lesson lesson, LearnerProgress progress) {
    if (screen + 1 == lesson.screens().size()) {
      return "- "
          + String.join(
              "\n- ",
              lesson.isPuzzle() ? PuzzleText.summary(lesson, progress) : items(lesson, progress));
    }
    return "**The lesson counts as done.** %s\n\nOne task is left%s. This time, you find the commands yourself."
        .formatted(
            score(lesson, progress).map(score -> score + ".").orElse(""),
            lesson.setup().up().isPresent() ? ", on a new cluster" : "");
  }

  private static Optional<String> score(Lesson lesson, LearnerProgress progress) {
    List<LearnerProgress.Prediction> all = progress.predictions(lesson.id());
    long right = all.stream().filter(LearnerProgress.Prediction::right).count();
    String score = right + " of " + English.count(all.size(), "prediction");
    return all.isEmpty()
        ? Optional.empty()
        : Optional.of(score + " came true (only first answers count)");
  }

  /** Results, sources, and the next lesson. */
  private static List<String> items(Lesson lesson, LearnerProgress progress) {
    List<String> text = new ArrayList<>();
    score(lesson, progress).ifPresent(text::add);
    text.add("concepts: " + String.join(", ", lesson.concepts()));
    text.add("to read more (numbers are sections):  " + String.join(", ", lesson.sources()));
    text.add(
        Recommendation.of(LessonCatalog.lessons(), progress)
            .map(LessonSummary::recommended)
            .orElse("next: `puzzle list`, `drill` or `exercise list`"));
    if (lesson.setup().up().isPresent()) {
      text.add("you can still try faults on this cluster; `lesson quit` deletes it");
    }
    return text;
  }

  private static String recommended(Recommendation next) {
    String why = next.missed().isEmpty() ? next.lesson().title() : "follows up a wrong answer";
    return "next lesson: `lesson start %s` (%s)".formatted(next.lesson().id(), why);
  }
}
