// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.course;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.lessons.course.CourseMap;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.draw.Canvas;

/** Each item of the course map can be seen and started. */
class CourseScreenTest {
  @TempDir Path home;

  private static Canvas drawn(CourseScreen screen, int width, int height) {
    Canvas canvas = new Canvas(width, height);
    screen.draw(canvas);
    return canvas;
  }

  private static CourseScreen after(CourseScreen.Outcome outcome) {
    return ((CourseScreen.Stay) outcome).screen();
  }

  private static CourseScreen.Outcome click(CourseScreen screen, String text) {
    Canvas canvas = drawn(screen, 80, 24);
    int y = Iterables.indexOf(canvas.lines(), line -> line.contains(text));
    return screen.handle(canvas.targetAt(canvas.lines().get(y).indexOf(text), y));
  }

  @ParameterizedTest
  @CsvSource({"80, 24", "140, 45", "60, 12"})
  void theDownKeyVisitsEachItem(int width, int height) {
    CourseScreen screen = new CourseScreen(CourseMap.of(home, home));
    for (CourseMap.Item item : screen.map().items()) {
      assertThat(String.join("\n", drawn(screen, width, height).lines()))
          .contains("▸ · " + item.title().substring(0, 5), item.line(), "Enter start");
      assertThat(screen.handle(KeyPress.of(KeyPress.Key.ENTER)))
          .isEqualTo(new CourseScreen.Start(item));
      screen = after(screen.handle(KeyPress.of(KeyPress.Key.DOWN)));
    }
  }

  @Test
  void aClickSelectsAndASecondClickStarts() {
    CourseScreen screen = after(click(new CourseScreen(CourseMap.of(home, home)), "more sections"));
    screen = after(click(screen, "Exercises with code"));
    screen = after(click(screen, "Write Raft yourself"));
    assertThat(click(screen, "Write Raft yourself"))
        .isInstanceOfSatisfying(
            CourseScreen.Start.class,
            start -> assertThat(start.item().line()).isEqualTo("exercise start raft"));
    assertThat(click(screen, "Esc")).isEqualTo(new CourseScreen.Leave());
  }
}
