package sandstore.lessons.catalog;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sandstore.lab.reply.Style;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;

/**
 * How many of a learner's predictions came true, by concept.
 *
 * @param byConcept in the order in which the predictions were made
 */
record PredictionScores(Map<String, Score> byConcept) {
  record Score(int right, int made) {
    Score plus(boolean cameTrue) {
      return new Score(right + (cameTrue ? 1 : 0), made + 1);
    }

    /** {@code 1 of 2}. */
    String words() {
      return right + " of " + made;
    }
  }

  static PredictionScores of(List<Lesson> all, LearnerProgress progress) {
    Map<String, Score> scores = new LinkedHashMap<>();
    for (LearnerProgress.Prediction p : progress.predictions()) {
      all.stream()
          .filter(lesson -> p.of().startsWith(lesson.id() + "/"))
          .map(lesson -> concept(lesson, p.question()))
          .forEach(c -> scores.put(c, scores.getOrDefault(c, new Score(0, 0)).plus(p.right())));
    }
    return new PredictionScores(scores);
  }

  /** The concept that a question is about; the lesson's title if the question names none. */
  static String concept(Lesson lesson, String question) {
    String about = lesson.question(question).map(ScreenPart.Question::about).orElse("");
    return lesson.concepts().stream()
        .filter(c -> Lesson.slug(c).equals(about))
        .findFirst()
        .orElse(lesson.title());
  }

  int made() {
    return byConcept.values().stream().mapToInt(Score::made).sum();
  }

  /** Concepts with at least one wrong prediction: {@code split vote 0/1}. */
  List<String> weakConcepts() {
    return byConcept.entrySet().stream()
        .filter(e -> e.getValue().right() < e.getValue().made())
        .map(e -> e.getKey() + " " + e.getValue().right() + "/" + e.getValue().made())
        .toList();
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    int right = byConcept.values().stream().mapToInt(Score::right).sum();
    lines.add("predictions: " + right + " of " + made() + " came true");
    List<String> weak = weakConcepts();
    if (!weak.isEmpty()) {
      lines.add(Style.DIM.of("look again at: ") + String.join(", ", weak));
    }
    return lines;
  }
}
