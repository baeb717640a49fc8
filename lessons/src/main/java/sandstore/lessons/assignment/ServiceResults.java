// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.collect.ImmutableMap;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * One student's grade in the formats of Gradescope and Classroom 50. Both need a number, so unknown
 * points are not in the score, and the text says that the teacher decides them. Pure.
 */
final class ServiceResults {
  private ServiceResults() {}

  /** The content of {@code results/results.json}. */
  static Map<String, Object> gradescope(Gradebook book) {
    StudentGrade grade = book.best();
    return ImmutableMap.of(
        "score", grade.points(),
        "output", summary(book, grade),
        "output_format", "text",
        "test_output_format", "text",
        "test_name_format", "text",
        "stdout_visibility", "hidden",
        "tests",
            IntStream.range(0, grade.items().size())
                .mapToObj(i -> gradescopeTest(grade.items().get(i), i))
                .toList());
  }

  private static Map<String, Object> gradescopeTest(ItemGrade item, long index) {
    return ImmutableMap.of(
        "name", item.item(),
        "number", Long.toString(index + 1),
        "score", item.points(),
        "max_score", item.of(),
        "status", item.hasLoss() ? "failed" : "passed",
        "output", String.join("\n", item.explanation()));
  }

  private static String summary(Gradebook book, StudentGrade grade) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s: %s of %s points; the pass mark is %s."
            .formatted(
                book.assignment(),
                Points.text(grade.points()),
                Points.text(book.points()),
                Points.text(book.passMark())));
    if (grade.unknown() > 0) {
      lines.add(
          "Your teacher decides "
              + Points.text(grade.unknown())
              + " more points, which are not in this score.");
    }
    lines.addAll(grade.remarks());
    return String.join("\n", lines);
  }

  /** The content of {@code result.json}, whose scores are whole numbers. */
  static Map<String, Object> classroom50(
      Gradebook book, Map<String, String> environment, Instant now) {
    List<ItemGrade> items = book.best().items();
    String commit = environment.getOrDefault("COMMIT_URL", "");
    String review = environment.getOrDefault("REVIEW_URL", "");
    return ImmutableMap.<String, Object>builder()
        .put("schema", "classroom50/result/v1")
        .put("classroom", environment.getOrDefault("CLASSROOM", ""))
        .put("assignment", environment.getOrDefault("ASSIGNMENT", ""))
        .put("submission", environment.getOrDefault("SUBMISSION_TAG", ""))
        .put("commit", commit)
        .put("release", environment.getOrDefault("RELEASE_URL", ""))
        .put("review", review.isEmpty() ? commit : review)
        .put("datetime", now.truncatedTo(ChronoUnit.SECONDS).toString())
        .put("score", items.stream().mapToLong(item -> Math.round(item.points())).sum())
        .put("max-score", items.stream().mapToLong(item -> Math.round(item.of())).sum())
        .put("tests", items.stream().map(ServiceResults::classroomTest).toList())
        .buildOrThrow();
  }

  private static Map<String, Object> classroomTest(ItemGrade item) {
    return ImmutableMap.of(
        "test-name", item.item(),
        "passed", !item.hasLoss(),
        "score", Math.round(item.points()),
        "max-score", Math.round(item.of()),
        "output", String.join("\n", item.explanation()));
  }
}
