// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.exercise;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sandstore.lab.CommandSource;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lessons.Learner;
import sandstore.lessons.catalog.LessonCatalog;

/** Exercises up to the start of a cluster. */
class ExerciseCommandTest {
  @TempDir private Path home;

  private Lab withoutJava() {
    return new LocalLab(new LabSettings(home, Path.of("/no/java"), "", List.of(), home));
  }

  @Test
  void eachMistakeReplacesOnePlaceInTheProduct() throws IOException {
    for (Exercise exercise : Exercise.CATALOG.all()) {
      assertThat(exercise.solution())
          .containsOnlyOnce(exercise.mistake().right())
          .doesNotContain("import ");
      assertThat(LessonCatalog.ids()).contains(exercise.lesson());
    }
  }

  @Test
  void itKeepsTheLearnersFileAndAsksForAJdk() throws IOException {
    try (Lab lab = withoutJava()) {
      Learner learner = new Learner(lab);
      assertThat(learner.types("exercise run")).contains("no file of an exercise");
      assertThat(learner.types("exercise start ack; exercise run")).contains("needs a JDK");
      Files.writeString(home.resolve("AckRule.java"), "mine");
      assertThat(learner.types("exercise start ack")).contains("already exists");
      assertThat(home.resolve("AckRule.java")).hasContent("mine");
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "FULL")
  void lessonsAndTheNetworkAreRefused(CommandSource.Access access) {
    try (Lab lab = withoutJava()) {
      for (String line : List.of("exercise start ack", "repeat 1 exercise start ack")) {
        assertThat(lab.runFrom(new CommandSource(home, access, reply -> {}), line).status())
            .isNotZero();
      }
      assertThat(home.resolve("AckRule.java")).doesNotExist();
    }
  }
}
