// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lab.card.CardPicture;
import sandstore.lessons.catalog.LessonCatalog;

final class HighlightTest {
  private static final String TEXT =
      "---\nformat: 1\nid: a\ntitle: A\ntopology: raft\n---\n## One\n%s\nText.\n";

  @Test
  void eachScreenOfTheCourseNamesAPartOfThePicture() throws LessonException {
    for (Lesson lesson : LessonCatalog.graded()) {
      assertThat(lesson.screens())
          .as(lesson.id())
          .allMatch(screen ->
              lesson.setup().up().isEmpty()
                  || screen.focus().isPresent()
                  || !screen.cards().get(0).shown().isEmpty());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<!-- highlight: logs -->\n",
        "<!--Highlight : LOGS-->  \r\n",
        "<!--\u00a0highlight:\u00a0logs -->\n"
      })
  void aHighlightChangesNeitherTheTextNorTheEdition(String line) throws LessonException {
    Lesson lesson = LessonReader.read("a.md", TEXT.formatted(line));
    assertThat(lesson.screens().get(0).focus()).contains(CardPicture.Part.LOGS);
    assertThat(lesson.screens().get(0).parts(ScreenPart.Prose.class))
        .extracting(ScreenPart.Prose::markdown)
        .containsExactly("Text.");
    assertThat(lesson.edition()).isEqualTo(LessonReader.read("a.md", TEXT.formatted("")).edition());
  }

  @Test
  void anUnknownPartIsRefused() {
    assertThatThrownBy(
            () -> LessonReader.read("a.md", TEXT.formatted("<!-- highlight: disks -->\n")))
        .hasMessageContaining("highlight takes nodes");
  }
}
