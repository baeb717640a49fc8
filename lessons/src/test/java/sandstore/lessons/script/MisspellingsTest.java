// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A slip is an error from format 5 on, and a warning before. */
final class MisspellingsTest {
  private static final String LESSON =
      """
      ---
      format: 4
      id: slips
      title: Slips
      topology: raft
      ---
      ## One
      <!-- show: nodes -->
      <!-- note: for authors -->
      ```bash
      ls
      ```
      ```ask id=count
      One and one?
      a) Two
      b) Three
      right a: true
      right b: false
      because: So it is.
      ```
      ```try id=fault
      Kill the leader.
      check dead: leader == ''
      check voted: seen('RpcSent', event.kind == 'RequestVote')
      ```
      ```lab
      kill leader
      ```
      """;

  @Test
  void ordinaryCommentsAndCodeAreNoSlips() throws LessonException {
    assertThat(LessonReader.read("a.md", LESSON).slips()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "```ask | ```aks | a.md:13:1: there is no block aks, so learners read it as text; did you mean ask?",
        "```lab | ```Lab | a.md:26:1: there is no block Lab, so learners read it as text; did you mean lab?",
        "show: | shwo: | a.md:8:1: the comment shwo does nothing; did you mean show?",
        "show: | show | a.md:8:1: this comment does nothing without a colon; did you mean show: nodes?",
        "check dead | chek dead | a.md:23:1: there is no keyword chek; did you mean check?",
        "'RequestVote' | 'RequestVotes' | a.md:24:1: no event has the kind RequestVotes; did you mean RequestVote?"
      })
  void eachSlipIsNamedWithTheNearestWord(String right, String wrong, String message)
      throws LessonException {
    String text = LESSON.replace(right, wrong);
    assertThat(LessonReader.read("a.md", text).slips())
        .map(LintError::toString)
        .containsExactly(message);

    LessonException refused =
        catchThrowableOfType(
            LessonException.class,
            () -> LessonReader.read("a.md", text.replace("format: 4", "format: 5")));
    assertThat(refused.mistakes()).map(LintError::toString).containsExactly(message);
  }

  @Test
  void aValueInACommandNeedsFormat5() throws LessonException {
    String text = LESSON.replace("kill leader", "kill {leader}");
    assertThat(LessonReader.read("a.md", text).slips())
        .map(LintError::message)
        .containsExactly("a value in a command needs format: 5");
    assertThat(LessonReader.read("a.md", text.replace("format: 4", "format: 5")).slips()).isEmpty();
  }
}
