package sandstore.lessons.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.process.OwnFiles;

class LearnerProgressTest {
  @TempDir Path home;

  @Test
  void leavesAListOfTheUserAlone() throws IOException {
    String plan = "# my plan\ndone homework\nat school 3\n";
    Path list = Files.writeString(home.resolve("lessons.txt"), plan);
    Files.createDirectory(home.resolve(".sandstore"));
    LearnerProgress.in(home).at("elections", 2);

    assertThat(list).hasContent(plan);
    assertThat(LearnerProgress.in(home).screen("elections")).isEqualTo(2);
  }

  @Test
  void isAFileThatOneCanReadAndEdit() throws IOException {
    Path file = home.resolve("lessons.txt");
    String earlier =
        "# How far you are in the lessons\nsomething of a later version\nat elections 1\n";
    new OwnFiles(home).overwrite("lessons.txt", earlier.getBytes(UTF_8), Files::write);
    LearnerProgress progress = LearnerProgress.in(home);
    progress.at("elections", 2);
    progress.predicted("elections", "split", "b", "c");
    progress.predicted("elections", "split", "c", "c");
    progress.finished("first-hour", 2, LocalDate.of(2026, 3, 1));
    progress.finished("first-hour", 3, LocalDate.of(2026, 3, 1)); // after the unaided task
    LearnerProgress.in(home).finished("first-hour", 5, LocalDate.of(2026, 3, 2));

    assertThat(file)
        .hasContent(
            """
            # How far you are in the lessons. Remove a line to forget it.
            something of a later version
            at elections 3
            predicted elections/split b c
            done first-hour 2026-03-02 hints 3
            """);
    LearnerProgress again = LearnerProgress.in(home);
    assertThat(again.screen("elections")).isEqualTo(2);
    assertThat(again.done("first-hour")).isTrue();
    assertThat(again.hints("first-hour")).isEqualTo(3);
    assertThat(again.predictions())
        .extracting(LearnerProgress.Prediction::right)
        .containsExactly(false);
  }

  @Test
  void nonsenseIsNoProgress() throws IOException {
    Files.writeString(
        home.resolve("lessons.txt"),
        "# How far you are in the lessons\nat\nat x\nat elections many\ndone\n\n");

    LearnerProgress progress = LearnerProgress.in(home);

    assertThat(progress.screen("elections")).isZero();
    assertThat(progress.done("elections")).isFalse();
  }
}
