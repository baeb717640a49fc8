package sandstore.lessons.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A lesson as editors and web pages save it. */
final class LessonMarkupTest {
  private static final String LESSON =
      """
      ---
      format: 1
      id: blanks
      title: Blanks
      topology: raft
      minutes: 5
      ---

      ## First

      Say it 👩\u200d👩\u200d👧.

      ```lab
      put --text 'a\u00a0b' /x
      ```

      ```try id=it within=5s
      Do it.

      check done: files == 1
      ```

      ```solution for=it
      put --text x /y
      ```
      """;

  private static Lesson read(String text) throws LessonException {
    return LessonReader.read("blanks.md", text);
  }

  /** But for the text of its file. */
  private static void same(Lesson read, Lesson expected) {
    assertThat(read).usingRecursiveComparison().ignoringFields("source").isEqualTo(expected);
  }

  @Test
  void blanksAtTheEndsOfLinesMeanNothing() throws LessonException {
    assertThat(read(LESSON.replace("\n", "  \n")).ways()).isEqualTo(read(LESSON).ways());
    same(read(LESSON.replace("---\n", "--- \u00a0\n")), read(LESSON));
  }

  @Test
  void anEditorMakesOneDashOfThree() throws LessonException {
    same(read(LESSON.replace("---\n", "\u2014-\n")), read(LESSON));
  }

  @Test
  void markupWithNoBreakSpacesIsMarkup() throws LessonException {
    String copied =
        LESSON
            .replace("## First", "##\u00a0First")
            .replace("try id=it ", "try\u00a0id=it\u00a0")
            .replace("check done: ", "check\u00a0done:\u00a0")
            .replace("id: blanks", "id:\u00a0blanks\u200b");
    same(read(copied), read(LESSON));
  }

  @Test
  void whatIsTypedKeepsItsBlanks() throws LessonException {
    ScreenPart.Typing typing =
        read(LESSON).parts(ScreenPart.Typing.class).findFirst().orElseThrow();
    assertThat(typing.lines())
        .extracting(TypedLine::text)
        .containsExactly("put --text 'a\u00a0b' /x");
  }

  @Test
  void whatATerminalWouldObeyIsNamed() {
    String text = LESSON.replace("put --text 'a", "\tput --text 'a").replace("Do", "\u202eDo");
    LessonException bad = catchThrowableOfType(LessonException.class, () -> read(text));
    assertThat(bad.mistakes())
        .extracting(LintError::toString)
        .isEqualTo(
            List.of(
                "blanks.md:14:1: a tab; type blanks",
                "blanks.md:18:1: a control character (U+202E) that a terminal would execute;"
                    + " delete it"));
  }
}
