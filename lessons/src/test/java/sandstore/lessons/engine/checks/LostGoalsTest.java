// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.checks;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import org.junit.jupiter.api.Test;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;

/** Checks of the course that can become false again before their task is done. */
final class LostGoalsTest {
  private static Story at(Story before, String lessonId, String taskId) throws Exception {
    Lesson lesson = Iterables.find(LessonCatalog.lessons(), each -> each.id().equals(lessonId));
    ScreenPart.Task task =
        lesson.tasks().filter(each -> each.id().equals(taskId)).findFirst().orElseThrow();
    Lesson.Screen screen = Iterables.find(lesson.screens(), each -> each.parts().contains(task));
    return before.plays(screen).reaches(task);
  }

  /** The next task kills a second node of four, so node4 must run at the end. */
  @Test
  void theRepairOfAnotherNodeDoesNotCountForNode4() throws Exception {
    Story story = at(Story.ofFive(), "repair-storms", "restart").trashesSurplusCopy(2);
    assertThat(story.ticks("restart")).containsExactly("repair-is-over");

    assertThat(story.exits(4).ticks("restart")).doesNotContain("repair-is-over");
  }

  @Test
  void theHintsEndAStormThatHasReturned() throws Exception {
    Story story =
        at(Story.ofFive().limitsDisks(10), "retry-storms", "on-your-own").measuresUsers(0, 24);
    assertThat(story.advises("on-your-own")).isEqualTo("disk all limit 100");
    story.limitsDisks(100).measuresUsers(5, 0);
    assertThat(story.advises("on-your-own")).isEqualTo("disk all limit 10");

    story.limitsDisks(10).measuresUsers(0, 24);

    assertThat(story.advises("on-your-own")).isEqualTo("disk all limit 100");
  }
}
