package sandstore.lessons.catalog;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import sandstore.lab.reply.Markup;
import sandstore.lessons.catalog.LearnerProgress.Prediction;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonTexts;
import sandstore.lessons.script.ScreenPart;

/** A learner's work in the course as a Markdown page. Pure. */
public final class CourseTranscript {
  private CourseTranscript() {}

  public static List<String> lines(List<Lesson> all, LearnerProgress progress) {
    StringBuilder page =
        new StringBuilder(
            """
            # Sandstore Lab: the course so far

            %s of %s lessons are done.

            | lesson | state | hints | predictions |
            |---|---|---|---|
            """
                .formatted(all.stream().filter(l -> progress.done(l.id())).count(), all.size()));
    all.forEach(lesson -> page.append(row(lesson, progress)));
    Map<String, PredictionScores.Score> scores = PredictionScores.of(all, progress).byConcept();
    if (!scores.isEmpty()) {
      page.append("\n## Predictions by concept\n\n| concept | came true |\n|---|---|\n");
      scores.forEach(
          (concept, score) -> page.append("| %s | %s |\n".formatted(cell(concept), score.words())));
      page.append("\n## Each prediction\n");
      all.forEach(lesson -> appendPredictions(page, LessonTexts.withoutRun(lesson), progress));
    }
    String sentences =
        all.stream().map(lesson -> sentences(lesson, progress)).collect(Collectors.joining());
    page.append(sentences.isEmpty() ? "" : "\n## Answers in sentences\n" + sentences);
    return page.toString().lines().toList();
  }

  private static String row(Lesson lesson, LearnerProgress progress) {
    String id = lesson.id();
    List<Prediction> predictions = progress.predictions(id);
    long right = predictions.stream().filter(Prediction::right).count();
    String state =
        progress.done(id)
            ? ("done " + progress.day(id)).strip()
            : progress.hasBegun(id) ? Course.position(lesson, progress) : "";
    String hints = progress.hints(id) < 0 ? "" : String.valueOf(progress.hints(id));
    String score = predictions.isEmpty() ? "" : right + " of " + predictions.size();
    return "| %s | %s | %s | %s |\n".formatted(cell(lesson.title()), cell(state), hints, score);
  }

  private static void appendPredictions(
      StringBuilder page, Lesson lesson, LearnerProgress progress) {
    for (Prediction made : progress.predictions(lesson.id())) {
      lesson.question(made.question()).ifPresent(q -> page.append(prediction(lesson, q, made)));
    }
  }

  private static String prediction(
      Lesson lesson, ScreenPart.Question question, Prediction prediction) {
    String said = question.choice(prediction.said());
    String was = prediction.right() ? "" : "- it was " + question.choice(prediction.was()) + "\n";
    return entry(lesson, question, "- said " + said + "\n" + was);
  }

  private static String sentences(Lesson lesson, LearnerProgress progress) {
    return LessonTexts.withoutRun(lesson)
        .questions()
        .flatMap(question ->
            progress
                .sentence(lesson.id(), question.id())
                .map(text -> entry(lesson, question, "- wrote: " + Markup.markdown(text) + "\n"))
                .stream())
        .collect(Collectors.joining());
  }

  private static String entry(Lesson lesson, ScreenPart.Question question, String items) {
    String because = question.because().isEmpty() ? "" : "- " + question.because() + "\n";
    return "\n**%s.** %s\n\n%s%s"
        .formatted(cell(lesson.title()), oneLine(question.text()), items, because);
  }

  private static String cell(String text) {
    return Markup.markdown(oneLine(text));
  }

  private static String oneLine(String text) {
    return text.replaceAll("\\s*\n\\s*", " ");
  }
}
