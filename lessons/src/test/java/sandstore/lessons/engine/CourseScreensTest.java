// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonTexts;
import sandstore.lessons.script.ScreenPart;

/** All screens of the course, at 80x24. */
class CourseScreensTest {
  /** The prompt and the status line take two rows. */
  private static final int ROWS = 22;

  private final LessonText texts = new LessonText(() -> 80, new Audience(false));

  /** The prompt pages a long screen. Its last page must hold the whole question or task. */
  @Test
  void eachLineFitsAndEachQuestionAndTaskFitsOnePage() {
    for (Lesson lesson : LessonCatalog.graded()) {
      for (Lesson.Screen screen : LessonTexts.withoutRun(lesson).screens()) {
        for (ScreenPart part : screen.parts()) {
          List<String> lines = LessonText.plain(texts.part(part, true));
          assertThat(lines)
              .as("%s:%s", lesson.file(), part.line())
              .allMatch(line -> line.length() < 80 && !line.contains("<in-"));
          if (!(part instanceof ScreenPart.Prose)) {
            assertThat(lines)
                .as("%s:%s", lesson.file(), part.line())
                .hasSizeLessThanOrEqualTo(ROWS);
          }
        }
      }
    }
  }

  @Test
  void eachLessonEndsWithATaskWhoseLinesAreNotGiven() {
    assertThat(LessonCatalog.graded())
        .allSatisfy(
            lesson -> {
              ScreenPart.Task last = Iterables.getLast(lesson.tasks().toList());
              assertThat(last.guidance().unaided()).isTrue();
              last.guidance()
                  .steps()
                  .forEach(
                      step ->
                          assertThat(last.text() + lesson.hintSteps(last.id()))
                              .doesNotContain(step.line().text()));
            });
  }

  @Test
  void theListEndsWithTheNextLesson(@TempDir Path home) {
    assertThat(LessonText.plain(Course.lines(LessonCatalog.lessons(), LearnerProgress.in(home))))
        .allMatch(line -> line.length() < 80)
        .last()
        .asString()
        .startsWith("next: lesson start first-hour");
  }
}
