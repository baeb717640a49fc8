// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import sandstore.OnProcesses;
import sandstore.TestNodes;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.script.Lesson;

/** Plays the lessons whose load must be the only one on the machine. */
@Isolated
@Tag("slow")
@Tag("alone")
@OnProcesses
class LessonsWithLoadTest {
  @TempDir private Path scratch;

  @RepeatedTest(10)
  @Tag("prove")
  void solutionsPassTenTimes() throws Exception {
    play((trial, lesson) -> trial.walks(lesson, false));
  }

  @Test
  @Tag("prove")
  void wrongPathsFail() throws Exception {
    play((trial, lesson) -> trial.walks(lesson, true));
  }

  @Test
  @Tag("prove")
  void hintsHelpAfterWrongMoves() throws Exception {
    play((trial, lesson) -> List.of(trial.detours(lesson, 1), trial.detours(lesson, 2)));
  }

  private void play(BiFunction<LessonTrial, Lesson, List<LessonTrial.Walk>> paths)
      throws Exception {
    LessonTrial trial = new LessonTrial(TestNodes.settings(scratch), 3);
    List<LessonTrial.Walk> walks =
        LessonCatalog.graded().stream()
            .filter(LessonTrial::needsIdleProcessors)
            .flatMap(lesson -> paths.apply(trial, lesson).stream())
            .toList();
    assertThat(walks).isNotEmpty();
    for (LessonTrial.Walk walk : walks) {
      assertThat(walk.play().call().problem()).as(walk.name()).isEmpty();
    }
  }
}
