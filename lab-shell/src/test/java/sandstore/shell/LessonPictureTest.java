// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jline.terminal.Size;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lessons.course.CourseMap;
import sandstore.shell.line.PromptDriver;

/** Lessons open below the picture, and commands outlast a view. */
@Tag("slow")
final class LessonPictureTest {
  @TempDir Path folder;

  @Test
  void aLessonOpensInThePictureUntilTheLearnerChoosesThePrompt() throws IOException {

    try (Lab lab = new LocalLab(TestNodes.withoutElections(folder));
        PromptDriver screen = new PromptDriver(lab, folder, new LabViews(lab, folder))) {
      screen.types("lesson start no-such-lesson\r");
      await().until(screen::screen, text -> text.contains("refused") && text.contains("lab >"));
      Sums.in(folder);
      screen.types("lesson start sums.md\r");
      screen.sees("type the letter and Enter");
      screen.types("\033OQ");
      screen.sees("sums 1/4 ? >");
      assertThat(new LabViews(lab, folder).viewFor("lesson start sums.md", Size.of(80, 24)))
          .isEmpty();

      screen.types("watch\r");
      screen.sees("F2 plain prompt");
      assertThat(new LabViews(lab, folder).viewFor("lesson start sums.md", Size.of(80, 24)))
          .isPresent();
      screen.types("lesson quit\r");
      screen.sees("left sums");
      await().until(screen::screen, text -> !text.contains("F2 plain prompt"));
    }
  }

  @Test
  void theCourseMapStartsTheDrillAsCards() throws IOException {
    try (Lab lab = new LocalLab(TestNodes.withoutElections(folder));
        PromptDriver screen = new PromptDriver(lab, folder, new LabViews(lab, folder))) {
      List<String> lines =
          CourseMap.of(lab.home(), folder).items().stream().map(CourseMap.Item::line).toList();
      screen.types("course\r");
      screen.sees("Course map");
      screen.types("k".repeat(lines.size() - lines.indexOf("drill")) + "\r");
      screen.sees("type the letter and Enter");
      assertThat(screen.screen()).contains("You are node").doesNotContain("PgDn");
    }
  }

  @Test
  void aCommandContinuesAtThePromptUntilControlC() throws IOException {
    try (Lab lab = new LocalLab(TestNodes.withoutElections(folder));
        PromptDriver screen = new PromptDriver(lab, folder, new LabViews(lab, folder))) {
      screen.types("up basic; watch\r");
      screen.sees("q leave");
      screen.types(":wait false within 5m\r");
      screen.sees("(Ctrl-C stops it)");
      screen.types("\033");
      screen.sees("q leave");
      screen.types("q");
      screen.sees("still runs");
      assertThat(screen.screen()).doesNotContain("stopped by");
      screen.pressesControlC();
      screen.sees("stopped by Ctrl-C");
    }
  }
}
