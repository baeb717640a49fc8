// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.TestNodes;
import sandstore.lab.ClassPoll;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lessons.Learner;
import sandstore.lessons.catalog.LearnerProgress;

/** A learner and a class answer with numbers and sentences. */
final class OpenAnswersTest {
  private static final String SENTENCE = "It's \"so\"; # {leader} *a* <b> \\ & next";
  private static final String LESSON =
      """
      ---
      format: 6
      id: open
      title: Open
      topology: none
      concepts: [quorum]
      sources: [Raft 5]
      ---
      ## One
      ```ask id=share
      Which share of three nodes may fail?
      answer: 33 % +- 1
      because: One of three.
      ```
      ```ask id=why
      Why?
      answer: sentence
      ```
      ```ask id=below
      What is two minus five?
      answer: -3
      ```
      """;

  @TempDir private Path home;
  private Lab lab;
  private Learner learner;

  @BeforeEach
  void open() throws IOException {
    Files.writeString(home.resolve("open.md"), LESSON);
    lab = new LocalLab(TestNodes.settings(home));
    learner = new Learner(lab);
  }

  @AfterEach
  void close() {
    lab.close();
  }

  @Test
  void aLearnerAnswersAtThePrompt() {
    assertThat(learner.types("lesson start open.md")).contains("type a number, in %");
    assertThat(learner.types("1,000")).contains("type 1000 or 1");
    assertThat(learner.types("33,5 %"))
        .contains("Right. You said 33.5 %. It was 33 % (32 to 34", "One of three.");
    assertThat(learner.types("staus")).doesNotContain("Noted");
    assertThat(learner.types("answer " + SENTENCE)).contains("Noted. You wrote: " + SENTENCE);
    assertThat(learner.types("answer -4"))
        .contains("Not quite. You said -4. It was -3.", "1 of 2 predictions");
    assertThat(LearnerProgress.in(lab.home()).sentence("open", "why")).contains(SENTENCE);
  }

  @Test
  void aScriptQuotesItsSentence() {
    assertThat(learner.types("lesson start open.md; 33; answer -- '-1; or so'; -3"))
        .contains("You wrote: -1; or so", "Right. You said -3.");
  }

  @Test
  void aTestAnswersEachKindAndNamesALineThatFails() throws IOException {
    Files.writeString(home.resolve("dot.svg"), "<svg xmlns='http://www.w3.org/2000/svg'/>");
    String text =
        LESSON
            .replace("Why?", "Why? ![A dot](dot.svg)")
            .replace("id: open", "id: open\nPrerequisites:\n  - first-hour");
    Files.writeString(home.resolve("open.md"), text);
    assertThat(learner.types("lesson test open.md")).contains("1 of 1 path");

    Files.writeString(
        home.resolve("slip.md"), LESSON.replace("## One", "## One\n```lab\ncat /a\n```"));
    assertThat(learner.types("lesson test slip.md")).contains("slip.md:11: `cat /a`");
  }

  @Test
  void aClassSendsNumbersButNoSentences() {
    learner.types("lesson start open.md --present");
    ClassPoll poll = LessonSession.in(lab).polls().getFirst();
    poll.vote("one", "33,0");
    poll.vote("two", "34 %");
    poll.vote("three", "50");
    assertThat(learner.types("answer")).contains("2 of 3 were right. It was 33 %");
    assertThat(LessonSession.in(lab).polls()).containsExactly(poll);
    assertThat(learner.types("skip")).contains("The class gave no answer.");
  }
}
