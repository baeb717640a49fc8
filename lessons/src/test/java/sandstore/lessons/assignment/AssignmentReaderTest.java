// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An assignment as a teacher types it is read rightly, or its line is named. */
class AssignmentReaderTest {
  @TempDir static Path folder;
  private static ClassroomLab lab;

  @BeforeAll
  static void open() throws IOException {
    lab = new ClassroomLab(folder);
  }

  @AfterAll
  static void close() {
    lab.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "## lesson elections, 2.5 points",
        "### Lesson: Elections (2,5 pts) ###",
        "##lesson elections - 2.5 Points.",
        "\u001b[32m## \u200blesson elections, 2.5 points\u001b[0m",
        "- **lesson** `elections`: 2.5 marks",
        "3. lesson\u00a0elections \u2013 2.5 points",
        "| lesson | elections | 2.5 points |",
        "lesson elections, 2.5 points\n---",
        "    lesson\telections,2.5points  "
      })
  void anItemCanBeTypedInManyWays(String line) throws IOException {
    lab.write(
        "a.md",
        "\uFEFF# Week\r\n\r\nPASS MARK:  40%\r\n\r\n"
            + line
            + "\r\n\r\n<!--\nlesson cap, 1 point\n-->\n");
    lab.run(0, "assignment lint a.md");
    assertThat(lab.result(LintAction.Listing.class))
        .extracting("assignment", "items", "points", "passMark")
        .containsExactly("Week", Map.of("lesson elections", 2.5), 2.5, 1.0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          ~## lesson cap~                      | 3: this line looks like an item
          ~## lesson cap, 10~                  | 3: this line looks like an item
          ~## leson cap, 10 points~            | 3: this line looks like an item
          ~- 10 points: lesson cap~            | 3: this line looks like an item
          ~leson cap, 10 points~               | 3: this line looks like an item
          ~Then do lesson cap (10 points)~     | 3: this line looks like an item
          ~## lesson cap, 1,000 points~        | 3: this line looks like an item
          ~## lesson cap, -5 points~           | 3: this line looks like an item
          ~## lesson capp, 1 point~            | 3: there is no lesson capp
          ~## puzzle elections, 1 point~       | 3: there is no puzzle elections
          ~## exercise raft up to x, 1 point~  | 3: there is no stage x
          ~## lesson ../mine.md, 1 point~      | 3: ../mine.md must be in the folder
          ~## lesson mine.md, 1 point~         | 3: there is no file mine.md beside
          ~## lesson ring, 1 point~            | 3: lesson ring is there twice
          Pass mark: 60                        | 3: a pass mark needs a number and its unit
          Pass mark 60 %                       | 3: this looks like a pass mark
          Pass mark: 2 points                  | 3: the pass mark is above the total
          <!-- old                             | 3: this comment has no end
          ```                                  | 3: this block of code has no end
          ```ask id=a>Why?>answer: 1>```       | 3: a question belongs below an experiment
          experiment tail, 1 point>```ask id=a>Why?>answer: {x}>``` | 4: {x} must be {MEASURE of VARIANT}
          experiment tail, 1 point>```ask id=a>Why?>answer: 1 +- x>``` | 6: answer: write a number like
          """)
  void aSlipNamesItsLine(String lines, String message) throws IOException {
    lab.write("a.md", "## lesson ring, 1 point\n\n" + lines.replace('>', '\n') + "\n");
    assertThat(lab.run(2, "assignment lint a.md")).contains("a.md:" + message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "placement", "quorums", "week1"})
  void aNewFileHasNoMistakeAndReplacesNoOther(String name) {
    assertThat(lab.run(0, "assignment new " + name + "; assignment lint " + name))
        .contains("to pass");
    assertThat(lab.run(2, "assignment new " + name)).contains("exists already");
  }

  @Test
  void aWrongLineChangesNothing() {
    assertThat(lab.run(2, "assignment")).contains("no assignment has been started");
    assertThat(lab.run(2, "assignment start raft")).contains("e-mail address", "--student ID");
    assertThat(lab.run(2, "assignment start raft --student ' '")).contains("needs your student id");
    assertThat(lab.run(2, "assignment submit --roster x")).contains("has no option --roster");
    assertThat(lab.run(2, "assignment grade raft")).contains("needs more words");
    assertThat(lab.run(2, "assignment grade raft . --report x.txt")).contains("ends in .csv");
    assertThat(lab.run(2, "assignment grade raft ."))
        .contains("the students' programs", "nothing was started");
    assertThat(lab.run(2, "assignment")).contains("no assignment has been started");
  }
}
