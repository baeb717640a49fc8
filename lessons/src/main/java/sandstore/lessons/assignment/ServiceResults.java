// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.collect.ImmutableMap;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * One student's grade in the formats of Gradescope and Classroom 50. Pure.
 *
 * <ul>
 *   <li>All that the student can see comes from {@code shown}. So another upload does not tell her
 *       whether an answer is right.
 *   <li>Both services need a number, so unknown points are not in the score, and do not pass.
 *   <li>The score is the sum of the tests.
 * </ul>
 *
 * @param whole the real grades
 * @param shown the same students, without the grades of answers that they can still change
 * @param hides false once the teacher has revealed those grades; both books are then the same
 */
record ServiceResults(Gradebook whole, Gradebook shown, boolean hides) {
  private static final String PENALTY = "late penalty";

  /** A service takes one grade. */
  private int row() {
    List<StudentGrade> all = shown.students();
    return all.indexOf(Collections.max(all, Comparator.comparingDouble(StudentGrade::points)));
  }

  /** The content of {@code results/results.json}. A hidden test also hides the total there. */
  Map<String, Object> gradescope() {
    StudentGrade grade = whole.students().get(row());
    StudentGrade seen = shown.students().get(row());
    List<Map<String, Object>> tests = new ArrayList<>();
    List<String> summary = summary(seen);
    double sum = 0;
    for (int i = 0; i < seen.items().size(); i++) {
      ItemGrade item = seen.items().get(i);
      boolean hidden = hides && item.unknown() > 0;
      if (hidden) {
        summary.add("%s: %s of %s".formatted(item.item(), item.shown(), Points.text(item.of())));
        item.explanation().forEach(line -> summary.add("  " + line));
        item = grade.items().get(i);
      }
      sum += item.points();
      tests.add(gradescopeTest(i, item.item(), item.points(), item.of(), output(item), hidden));
    }
    double rest = Points.round(grade.points() - sum);
    if (rest != 0) {
      tests.add(
          gradescopeTest(
              tests.size(),
              grade.file().equals(seen.file()) ? PENALTY : "another attempt counts",
              rest,
              0,
              GradeTable.handedIn(grade).orElse(""),
              hides && seen.items().stream().anyMatch(item -> item.unknown() > 0)));
    }
    return ImmutableMap.of(
        "score", grade.points(),
        "output", String.join("\n", summary),
        "output_format", "text",
        "test_output_format", "text",
        "test_name_format", "text",
        "stdout_visibility", "hidden",
        "tests", tests);
  }

  private static Map<String, Object> gradescopeTest(
      int index, String name, double score, double of, String output, boolean hidden) {
    return ImmutableMap.of(
        "name", name,
        "number", Integer.toString(index + 1),
        "score", score,
        "max_score", of,
        "status", score >= of ? "passed" : "failed",
        "visibility", hidden ? "after_published" : "visible",
        "output", output);
  }

  private static String output(ItemGrade item) {
    return String.join("\n", item.explanation());
  }

  private List<String> summary(StudentGrade seen) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s: %s of %s points%s; the pass mark is %s."
            .formatted(
                shown.assignment(),
                Points.text(seen.points()),
                Points.text(shown.points()),
                seen.unknown() > 0 ? " so far" : "",
                Points.text(shown.passMark())));
    if (seen.unknown() > 0) {
      lines.add(Points.text(seen.unknown()) + " more points wait for your teacher.");
    }
    if (seen.handedIn().penalty() > 0) {
      GradeTable.handedIn(seen).ifPresent(lines::add);
    }
    if (shown.students().size() == 1) { // otherwise a remark can name another student
      lines.addAll(seen.remarks());
    }
    return lines;
  }

  /**
   * The content of {@code result.json}. The service can hide nothing, and takes only whole numbers
   * from 0 on. So a penalty is taken from the first tests.
   */
  Map<String, Object> classroom50(Map<String, String> environment, Instant now) {
    StudentGrade seen = shown.students().get(row());
    List<Map<String, Object>> tests = new ArrayList<>();
    long penalty = Math.round(seen.handedIn().penalty());
    long score = 0;
    long most = 0;
    for (ItemGrade item : seen.items()) {
      long taken = Math.min(penalty, Math.round(item.points()));
      long left = Math.round(item.points()) - taken;
      // The page of a result shows only the name and the numbers.
      String name =
          item.item()
              + (item.unknown() > 0
                  ? " (" + Points.text(item.unknown()) + " points wait for your teacher)"
                  : "")
              + (taken > 0 ? " (less " + taken + " for the " + PENALTY + ")" : "");
      tests.add(
          classroomTest(
              name, item.points() >= item.of(), left, Math.round(item.of()), output(item)));
      penalty -= taken;
      score += left;
      most += Math.round(item.of());
    }
    if (seen.handedIn().penalty() > 0) {
      tests.add(classroomTest(PENALTY, false, 0, 0, GradeTable.handedIn(seen).orElse("")));
    }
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
        .put("score", score)
        .put("max-score", most)
        .put("tests", tests)
        .buildOrThrow();
  }

  private static Map<String, Object> classroomTest(
      String name, boolean passed, long score, long of, String output) {
    return ImmutableMap.of(
        "test-name", name, "passed", passed, "score", score, "max-score", of, "output", output);
  }
}
