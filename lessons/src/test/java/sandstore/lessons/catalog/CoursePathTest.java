// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lessons.engine.output.LessonSummary;
import sandstore.lessons.script.Lesson;

class CoursePathTest {
  private final List<Lesson> all = LessonCatalog.lessons();

  @Test
  void eachPathNeedsOnlyItselfAndTheFirst() {
    List<CoursePath> paths = CoursePath.of(all);
    for (CoursePath path : paths.subList(0, 3)) {
      assertThat(path.lessons()).hasSizeBetween(6, 10);
      List<Lesson> before =
          new ArrayList<>(path.equals(paths.get(0)) ? List.of() : paths.get(0).lessons());
      for (Lesson lesson : path.lessons()) {
        assertThat(lesson.prerequisites())
            .as(lesson.id())
            .isSubsetOf(before.stream().map(Lesson::id).toList());
        before.add(lesson);
      }
    }
  }

  @Test
  void aMissedPredictionChoosesTheNextLessonOnce(@TempDir Path home) {
    LearnerProgress progress = LearnerProgress.in(home);
    List.of("first-hour", "two-copies").forEach(id -> progress.finished(id, 0, LocalDate.EPOCH));
    progress.predicted("two-copies", "winner", "b", "b");
    assertThat(Course.next(all, progress).map(Lesson::id)).contains("elections");

    progress.predicted("two-copies", "acks", "a", "c");
    assertThat(Course.next(all, progress).map(Lesson::id)).contains("cap");
    assertThat(Course.lines(all, progress))
        .contains("this follows up your missed prediction on split brain:");

    assertThat(LessonSummary.after(all.get(0).screens().size() - 1, all.get(0), progress))
        .contains("next lesson: `lesson start cap` (follows up a wrong answer)");
    progress.finished("cap", 0, LocalDate.EPOCH);
    assertThat(Course.next(all, progress).map(Lesson::id)).contains("elections");
  }
}
