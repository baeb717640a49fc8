// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.OnProcesses;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lessons.Learner;
import sandstore.lessons.catalog.LearnerProgress;

/** A teacher writes and packs a puzzle, a learner solves a variant, and the teacher grades it. */
@Tag("slow")
class PuzzleSessionTest {
  @Test
  @OnProcesses
  void fromTheTeacherToTheGrade(@TempDir Path home) throws IOException {
    try (Lab lab = new LocalLab(TestNodes.settings(home))) {
      Learner learner = new Learner(lab);
      assertThat(learner.types("puzzle new own; puzzle lint own.md")).endsWith("no mistakes");
      Files.move(
          home.resolve("own.md"), Files.createDirectory(home.resolve("mine")).resolve("10-own.md"));
      assertThat(learner.types("puzzle pack class.zip --puzzles mine"))
          .contains("1 puzzle, without solutions");

      assertThat(learner.types("puzzle start own --puzzles class.zip --seed 7"))
          .contains("seed 7", "needs a majority; running: node")
          .doesNotContain("kill", "pause");
      assertThat(learner.types("solution")).contains("packed without its solution");
      assertThat(learner.types("skip")).contains("nothing to skip");
      assertThat(learner.types("down")).contains("needs this cluster");
      assertThat(learner.types("start all; mkdir /alive; next")).contains("not done yet");
      assertThat(LearnerProgress.in(lab.home()).done("own")).isFalse();

      learner.types("puzzle reset; resume all; mkdir /alive");
      await().atMost(Duration.ofMinutes(1)).until(() -> LearnerProgress.in(lab.home()).done("own"));
      learner.types("puzzle quit; puzzle submit anna.zip");
      assertThat(learner.types("puzzle grade anna.zip --puzzles mine"))
          .containsPattern("anna +1 +0 of 0 +0 of 0 +0 +1")
          .doesNotContain("Remarks");
    }
  }
}
