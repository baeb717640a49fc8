// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.script.ScreenPart.Question;

/** Questions that take a number or a sentence. */
final class OpenQuestionsTest {
  private static Question ask(int format, String lines) throws LessonException {
    String text =
        "---\nformat: %s\nid: a\ntitle: A\ntopology: none\n---\n## A\n```ask id=q\nWhat?\n%s\n```\n"
            .formatted(format, lines);
    return LessonReader.read("a.md", text).question("q").orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3                | 3    | 3    | ''
          33 +- 5          | 28   | 38   | ''
          33+/-0,5         | 32.5 | 33.5 | ''
          33 ± 10 %        | 29.7 | 36.3 | ''
          -10 ± 10%        | -11  | -9   | ''
          33 % ± 5         | 28   | 38   | %
          150 ms ± 20      | 130  | 170  | ms
          150 ± 20 ms      | 130  | 170  | ms
          2 MiB/s ± 50 %   | 1    | 3    | MiB/s
          """)
  void anAuthorWritesAValueAToleranceAndAUnit(String answer, String least, String most, String unit)
      throws LessonException {
    Question question = ask(6, "answer: " + answer);
    assertThat(question.kind()).isEqualTo(Question.Kind.NUMBER);
    assertThat(question.number().orElseThrow())
        .extracting(ExpectedNumber::least, ExpectedNumber::most, ExpectedNumber::unit)
        .containsExactly(least, most, unit);
    assertThat(question.isRight(least)).contains(true);
    assertThat(question.isRight(most)).contains(true);
    assertThat(question.isRight("1000")).contains(false);
    assertThat(question.isRight("b")).contains(false);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          33 % ± 5 %  | points, or a share
          1 s ± 20 ms | the same unit
          1,000       | type 1000 or 1
          3 ± -1      | cannot be negative
          3 to 5      | write a number like
          """)
  void anUnclearAnswerIsAnErrorInItsLine(String answer, String message) {
    assertThatThrownBy(() -> ask(6, "answer: " + answer))
        .hasMessageContaining("a.md:10:")
        .hasMessageContaining(message);
  }

  @Test
  void theyNeedFormat6() {
    assertThatThrownBy(() -> ask(5, "answer: sentence")).hasMessageContaining("needs format: 6");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          33,5      | 33.5
          33.50     | 33.5
          0,125     | 0.125
          1.125     | 1.125
          .5        | 0.5
          −3        | -3
          +3.       | 3
          -0        | 0
          33 %      | 33
          1000      | 1000
          1 000     | 1000
          1,000,000 | 1000000
          1.000,5   | 1000.5
          1,000.5   | 1000.5
          """)
  void aLearnersNumberGetsOneSpelling(String typed, String stored) throws LessonException {
    Question question = ask(6, "answer: 33 % ± 5");
    assertThat(question.readAnswer(typed)).isEqualTo(stored);
    assertThat(question.accepts(stored)).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1,000  | type 1000 or 1
          1.500  | type 1500 or 1.5
          33 KiB | in ms, not in KiB
          1/3    | not a number
          3 4    | not a number
          1.2.3  | not a number
          1e9    | not a number
          thirty | not a number
          """)
  void anUnclearNumberIsRefused(String typed, String message) throws LessonException {
    Question question = ask(6, "answer: 33 ms");
    assertThatThrownBy(() -> question.readAnswer(typed))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(message);
  }

  @Test
  void aSentenceIsOneLineWithoutAGrade() throws LessonException {
    Question question = ask(6, "answer: sentence");
    assertThat(question.readAnswer(" It's {so};\n\t# \u001b<b> ")).isEqualTo("It's {so}; # <b>");
    assertThat(question.isRight("Yes")).isEmpty();
    assertThat(question.accepts("x".repeat(1000))).isTrue();
    assertThat(question.accepts("x".repeat(1001))).isFalse();
    assertThat(question.accepts("")).isFalse();
  }

  @Test
  void aChoiceHasAGradeOnlyIfTheFileFixesIt() throws LessonException {
    String choices = "a) 1\nb) 2\n%s\nbecause: So.";
    Question fixed = ask(5, choices.formatted("answer: b"));
    assertThat(fixed.readAnswer("B)")).isEqualTo("b");
    assertThat(fixed.isRight("b")).contains(true);
    assertThat(fixed.isRight("a")).contains(false);
    assertThat(fixed.accepts("c")).isFalse();
    assertThat(ask(5, choices.formatted("right a: term > 1\nright b: term <= 1")).isRight("a"))
        .isEmpty();
  }
}
