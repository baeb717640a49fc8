// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonException;
import sandstore.lessons.script.LessonReader;
import sandstore.lessons.script.Puzzle;

class PuzzleTextTest {
  @Test
  void eachPuzzleVariesAndItsSavedWorkNamesTheSeed() {
    assertThat(LessonCatalog.puzzles().all())
        .hasSize(10)
        .allSatisfy(puzzle -> {
          List<Lesson> variants =
              IntStream.rangeClosed(0, Puzzle.MAX_SEED).mapToObj(puzzle::withSeed).toList();
          assertThat(variants.stream().map(v -> v.puzzle().orElseThrow().setup()).distinct())
              .hasSizeGreaterThan(2);
          variants.forEach(v -> assertThat(puzzle.seedOf(v.playedEdition())).hasValue(v.seed()));
          assertThat(puzzle.ways()).extracting(Lesson.Way::right).contains(true, false);
          assertThat(LessonCatalog.ids()).doesNotContain(puzzle.id());
        });
  }

  @Test
  void mistakesOfAnAuthorAreNamed() {
    String source = LessonCatalog.puzzles().all().get(0).source();
    assertThat(firstError(source.replace("node2 node3,", "node1,")))
        .contains("groups of different words");
    assertThat(firstError(source.replace(" aid=none", "")))
        .contains("a puzzle has one screen with one task");
  }

  private static String firstError(String source) {
    return assertThrows(LessonException.class, () -> LessonReader.read("p.md", source))
        .mistakes()
        .get(0)
        .toString();
  }
}
