// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lessons.page.MarkdownText;
import sandstore.lessons.page.MarkdownTree;

/** A file as teachers type it is read rightly, or its line is named. In a row, ¶ is a line end. */
final class TypedLessonsTest {
  private static final String LESSON =
      """
      ---
      format: 6
      id: typed
      title: Typed
      topology: raft
      nodes: 3
      concepts: [quorum, split vote]
      ---

      ## One

      Prose.

      ```ask id=count
      How many?
      a) One
      b) Two
      c) Three
      answer: b
      because: So.
      ```

      ```try id=go
      Do it.
      check dead: leader == ''
      check later: term > 1
      step dead: kill leader
      ```

      ```hint for=go
      1. Think.
      2. Kill.
      ```
      """;

  private static String typed(int format, String usual, String other) {
    assertThat(LESSON).contains(usual.replace('¶', '\n'));
    return LESSON
        .replace("format: 6", "format: " + format)
        .replace(usual.replace('¶', '\n'), other.replace('¶', '\n').replace('→', '\t'));
  }

  /** All that the lesson means, without its positions. */
  private static String meaning(String text) throws LessonException {
    Lesson lesson = LessonReader.read("a.md", text);
    assertThat(lesson.slips()).isEmpty();
    return List.of(
            lesson.id(),
            lesson.title(),
            lesson.setup(),
            lesson.concepts(),
            lesson.screens().getFirst().title(),
            lesson.screens().getFirst().parts(),
            lesson.hints())
        .toString()
        .replaceAll("(line|column)=[0-9]+| +(?=,)", "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
          c) Three           | c. Three
          c) Three           | C) Three
          c) Three           | (c) Three
          c) Three           | - c) Three
          c) Three           | ^   c) Three^
          c) Three           | **c)** Three
          c) Three           | c)Three
          c) Three           | c)→Three
          a) One¶b) Two      | A. One¶B. Two
          answer: b          | Answer: B
          answer: b          | ^  answer: b)^
          answer: b          | **Answer:** (b)
          answer: b          | answer: b) Two
          because: So.       | Because: So.
          step dead          | Step dead
          2. Kill.           | 2) Kill.
          2. Kill.           | ^ (2) Kill.^
          1. Think.¶2. Kill. | - Think.¶- Kill.
          ```hint for=go¶1. Think.¶2. Kill.¶``` | ~~~hint for=go¶1. Think.¶2. Kill.¶~~~
          ```hint for=go¶1. Think.¶2. Kill.¶``` | ^  ````hint for=go¶  1. Think.¶  2. Kill.¶  ````^
          ^## One^           | One¶---
          ^## One^           | ^## **One** ##^
          title: Typed       | Title : "Typed" # a draft
          title: Typed       | title: >¶  Typed
          title: Typed       | title: “Typed”
          nodes: 3           | ¶# the cluster¶nodes: '3'  # odd
          nodes: 3           | nodes:→3 #odd
          topology: raft     | TOPOLOGY: Raft
          [quorum, split vote] | ¶  - quorum¶  - "split vote"
          [quorum, split vote] | ["quorum",¶  'split vote'] # two
          ---¶format         | ¶# Typed¶¶---¶format
          """)
  void anotherSpellingMeansTheSame(String usual, String other) throws LessonException {
    for (int format : List.of(5, 6)) {
      assertThat(meaning(typed(format, usual, other)))
          .isEqualTo(meaning(typed(format, usual, usual)));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
          c) Three     | 3) Three                      | 18 | follows a choice
          c) Three     | ^  d. Three^                  | 18 | part of the text above
          because: So. | because: So.¶because: No.     | 21 | replaces the one above
          1. Think.    | First¶1. Think.               | 31 | never see this line
          2. Kill.     | - Kill.                       | 32 | continues the hint
          title: Typed | title: Typed # draft          | 4  | read as text
          ^## One^     | Welcome.¶¶## One              | 10 | above the first screen
          ^## One^     | ^## {leader} fell^            | 10 | shows its braces
          Prose.       | ^# Two^                       | 12 | never see this heading
          Prose.       | ^##Two^                       | 12 | no heading
          Prose.       | Prose.¶---                    | 13 | heading of a screen
          Prose.       | <center>Prose.</center>       | 12 | no HTML
          Prose.       | Prose.¶H<sub>2</sub>O         | 13 | no HTML
          Prose.       | <!-- note -->Prose.           | 12 | beside this comment
          Prose.       | Prose. <!-- card -->          | 12 | does nothing here
          Prose.       | <in-page>¶Prose.¶</in-page>   | 12 | never see this text
          Prose.       | A <in-page>click.             | 12 | is not closed
          Prose.       | ^Prose.¶¶[a]: https://example.org^ | 14 | reference
          Prose.       | ~~Prose.~~                    | 12 | strikes nothing
          Prose.       | ![a](my map.png)              | 12 | no image
          Prose.       | ^a | b¶-|-¶1 | 2 | 3^         | 14 | more cells
          Prose.       | ^    ```lab¶    kill all¶    ```^ | 12 | indented block
          Prose.       | ~~~lba¶kill all¶~~~           | 12 | did you mean lab
          Prose.       | ```lab¶# quite¶kill all¶```   | 13 | hides nothing
          Prose.       | <details>¶¶Why.¶¶</details>   | 12 | what <details> holds
          Prose.       | ```solution for=go¶kill all¶``` | 12 | a pack would show
          Prose.       | <!-- highlight: logs, nodes --> | 12 | one word
          Kill.¶```    | Kill.                         | 30 | not closed
          """)
  void aSlipIsAWarningBeforeFormat6AndThenAnError(
      String usual, String other, int line, String message) throws LessonException {
    List<LintError> warnings = LessonReader.read("a.md", typed(5, usual, other)).slips();
    LessonException refused =
        catchThrowableOfType(
            LessonException.class, () -> LessonReader.read("a.md", typed(6, usual, other)));
    assertThat(List.of(warnings, refused.mistakes()))
        .allSatisfy(found ->
            assertThat(found)
                .anyMatch(slip -> slip.line() == line && slip.message().contains(message)));
  }

  @Test
  void aFootnoteIsNamed() throws LessonException {
    assertThat(LessonReader.read("a.md", typed(5, "Prose.", "Prose.[^1]¶¶[^1]: See Raft.")).slips())
        .extracting(LintError::line)
        .containsExactly(12, 14);
  }

  @Test
  void anEarlierFormatGetsNoNewCheck() throws LessonException {
    Lesson old = LessonReader.read("a.md", typed(5, "Do it.", "Do it.¶Check first: term > 0"));
    assertThat(old.tasks().findFirst().orElseThrow().checks()).hasSize(2);
    assertThat(old.slips()).extracting(LintError::line).containsExactly(25);
    assertThat(meaning(typed(6, "check dead", "Check dead"))).isEqualTo(meaning(LESSON));
  }

  @Test
  void proseThatBeginsLikeAKeywordStaysProse() throws LessonException {
    assertThat(meaning(typed(6, "Do it.", "Step 1: think.¶Type this: anything.")))
        .contains("Step 1: think.\nType this: anything.");
    assertThat(meaning(typed(6, "How many?", "A. Turing asks.¶Answer: how many?")))
        .contains("A. Turing asks.\nAnswer: how many?", "a=One");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\\frac{n}{2}", "$a*b*c_{term}$", "$$ \\lfloor {n \\over 2} \\rfloor $$", "\\(x^{2}\\)",
        "$5 or $6", "kill <node>", "[x] done", "https://example.org"
      })
  void theseWordsReachTheReaderUnchanged(String words) {
    String text = Placeholders.fill("Take " + words + " now.", brace -> Optional.of("VALUE"));
    assertThat(MarkdownText.words(MarkdownText.parseWithPositions(text).getFirstChild()))
        .isEqualTo("Take " + words + " now.");
  }

  @Test
  void noFencedBlockHasValues() {
    assertThat(Placeholders.in("~~~\n{a}\n~~~\n{b}\n  ````\n```\n{c}\n  ````\n{d}"))
        .extracting(Placeholder::expression)
        .containsExactly("b", "d");
  }

  @Test
  void thePageKeepsQuotationsAndTheNumbersOfAList() {
    assertThat(MarkdownTree.of("> a\n\n3. b").toString())
        .isEqualTo("[[blockquote, [p, a]], [ol, 3, [li, [p, b]]]]");
  }

  @Test
  void theStateOfTheClusterInsideSeenIsExplained() throws LessonException {
    Lesson lesson =
        LessonReader.read(
            "a.md", typed(6, "term > 1", "seen(‘NodePaused’, event.node == start.leader)"));
    assertThat(Linter.lint(lesson, line -> Optional.empty(), Set.of()))
        .filteredOn(mistake -> mistake.line() == 26)
        .singleElement()
        .asString()
        .contains("start cannot be used inside seen")
        .doesNotContain("node, node");
  }
}
