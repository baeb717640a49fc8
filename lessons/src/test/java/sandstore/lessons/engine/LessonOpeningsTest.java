// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lessons.Learner;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonTexts;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;

/** What each lesson prints before the learner can act, at 80 columns. Empty lines do not count. */
@Tag("slow")
final class LessonOpeningsTest {
  private static final int MAX_LINES = 15;

  static Stream<String> lessons() {
    return LessonCatalog.lessons().stream().map(Lesson::id);
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void anOpeningIsShort(String id, @TempDir Path home) {
    Lesson lesson =
        LessonTexts.withoutRun(
            Iterables.find(LessonCatalog.lessons(), known -> known.id().equals(id)));
    LessonText texts = new LessonText(() -> 80, new Audience(false));
    List<ScreenPart> parts = lesson.screens().get(0).parts();
    int input =
        Iterables.indexOf(
            parts, part -> part instanceof ScreenPart.Question || part instanceof ScreenPart.Task);
    List<ScreenPart> opening = input < 0 ? parts : parts.subList(0, input + 1);
    List<String> lines = new ArrayList<>();
    // Only the replies to shown commands need a cluster.
    if (opening.stream()
        .anyMatch(
            part ->
                part instanceof ScreenPart.Typing typing
                    && typing.lines().stream().anyMatch(TypedLine::isShown))) {
      try (Lab lab = new LocalLab(TestNodes.withoutElections(home))) {
        new Learner(lab)
            .types("lesson start " + id)
            .lines()
            .forEach(line -> Splitter.fixedLength(80).split(line).forEach(lines::add));
        assertThat(lab.position()).startsWith(id);
      }
    } else {
      lines.addAll(LessonText.title(lesson));
      lines.addAll(texts.heading(lesson, 0));
      opening.forEach(part -> lines.addAll(texts.part(part, true)));
      lines.addAll(input < 0 ? texts.more("") : List.of());
    }
    assertThat(LessonText.plain(lines))
        .filteredOn(line -> !line.matches("[┃ ]*") && !line.startsWith("this lesson builds on"))
        .hasSizeLessThanOrEqualTo(MAX_LINES);
  }
}
