// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.output;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lessons.catalog.Course;
import sandstore.lessons.catalog.LearnerProgress;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonTexts;
import sandstore.lessons.script.ScreenPart;

/** All screens of the course, at 80x24. */
class CourseScreensTest {
  /** The prompt and the status line take two rows. */
  private static final int ROWS = 22;

  private final LessonText texts = new LessonText(new CardPrinter(() -> 80), "lesson");

  /** The prompt pages a long screen. Its last page must hold the whole question or task. */
  @Test
  void eachLineFitsAndEachQuestionAndTaskFitsOnePage() {
    for (Lesson lesson : LessonCatalog.graded()) {
      for (Lesson.Screen screen : LessonTexts.withoutRun(lesson).screens()) {
        for (ScreenPart part : screen.parts()) {
          List<String> lines = LessonText.plain(texts.part(part, card -> card, true));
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

  /**
   * After a task that ends its screen, one {@code next} begins the next screen. With text after the
   * task, it takes two. Scripts rely on that count.
   */
  @Test
  void theSameScreensEndWithATaskAsInTheRelease() throws IOException {
    assertThat(LessonCatalog.lessons())
        .map(lesson -> lesson.id() + " " + screensThatEndWithATask(lesson))
        .containsAll(
            Files.readAllLines(Path.of("src/test/resources/released/task-endings-1037146e.txt")));
  }

  /**
   * Numbers from 1. A lesson always pauses after each of its last two screens, so they are left
   * out.
   */
  private static List<Integer> screensThatEndWithATask(Lesson lesson) {
    return IntStream.rangeClosed(1, lesson.screens().size() - 2)
        .filter(number ->
            Iterables.getLast(lesson.screens().get(number - 1).parts())
                    instanceof ScreenPart.Task task
                && task.byLearner())
        .boxed()
        .toList();
  }

  @Test
  void eachLessonEndsWithATaskWhoseLinesAreNotGiven() {
    assertThat(LessonCatalog.graded())
        .allSatisfy(lesson -> {
          ScreenPart.Task last = Iterables.getLast(lesson.tasks().toList());
          assertThat(last.guidance().unaided()).isTrue();
          last.guidance()
              .steps()
              .forEach(step ->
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
