// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import sandstore.OnProcesses;
import sandstore.TestNodes;
import sandstore.lessons.catalog.LessonCatalog;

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
    play(false);
  }

  @Test
  @Tag("prove")
  void wrongPathsFail() throws Exception {
    play(true);
  }

  private void play(boolean wrongPaths) throws Exception {
    LessonTrial trial = new LessonTrial(TestNodes.settings(scratch), 3);
    List<LessonTrial.Walk> walks =
        LessonCatalog.graded().stream()
            .filter(LessonTrial::needsIdleProcessors)
            .flatMap(lesson -> trial.walks(lesson, wrongPaths).stream())
            .toList();
    assertThat(walks).isNotEmpty();
    for (LessonTrial.Walk walk : walks) {
      assertThat(walk.play().call().problem()).as(walk.name()).isEmpty();
    }
  }
}
