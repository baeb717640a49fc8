// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import sandstore.lessons.script.LessonException;
import sandstore.lessons.script.LessonReader;

final class HandoutTest {
  private static final String LESSON =
      """
      ---
      format: 6
      id: paper
      title: Paper
      topology: raft
      ---
      ## One
      Before.
      ```lab
      # quiet
      put --text secret /a
      # show
      log {leader}
      ```
      ```predict id=who
      Who leads?
      a) One
      b) Another
      when: term > 1
      answer: b
      because: A secret reason.
      ```
      The task tests it.
      ```try id=go
      Kill {leader}.
      check secret-leads: term > 1
      ```
      A secret outcome.
      ## Two
      ```ask id=time
      How long?
      answer: 1234 ms
      ```
      A secret number.

      ---
      Now a story.
      ```ask id=why
      Why?
      answer: sentence
      ```
      A secret sentence.
      ## Three
      A secret recap.
      """;

  @Test
  void itHasTheQuestionsButNothingThatAnswersThem() throws LessonException {
    assertThat(
            String.join("\n", Handout.of(List.of(LessonReader.read("a.md", LESSON)), "").lines()))
        .containsSubsequence(
            "Before.",
            "    log <the leader>",
            "- [ ] b) Another",
            "The task tests it.",
            "Kill the leader.",
            "explains the result",
            "Your number: __",
            " ms",
            "Now a story.",
            "Your sentence:")
        .doesNotContain("secret", "{", "1234");
  }
}
