// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each line of an assignment is understood, refused, or plain text. A ~ stands for a new line. */
class AssignmentSettingsTest {
  @TempDir static Path folder;
  private static ClassroomLab lab;

  @BeforeAll
  static void open() throws IOException {
    lab = new ClassroomLab(folder);
    lab.write("quiz.md", ClassroomLab.QUIZ);
  }

  @AfterAll
  static void close() {
    lab.close();
  }

  private static String lint(int status, String lines) throws IOException {
    lab.write(
        "a.md", "# Week\n\n" + lines.replace('~', '\n') + "\n\n## lesson quiz.md, 20 points\n");
    return lab.run(status, "assignment lint a.md");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          • Pass mark: 80 %                                  | 16 to pass
          Pass marks: 80 % <!-- as last year -->             | 16 to pass
          <!-- new --> Pass mark: 80 %                       | 16 to pass
          Read the paper.                                    | 10 to pass (the default
          Student id: your number                            | student id: your number
          Due: 2027-01-15 europe/berlin                      | due: 2027-01-15 23:59 Europe/Berlin
          **Due date:** 2027-01-15 9:30 +01:00               | due: 2027-01-15 09:30 +01:00
          Due: 2027-01-15 UTC~Late penalty: 10 % per day     | penalty: 2 points for each day
          Due: 2027-01-15 12:00 UTC~Late penalty: 5 points   | penalty: 5 points, once
          Attempts: Last                                     | the last one counts
          Due: Friday~Late penalty: 10 % an hour             | line 3 is only text
          Due: 2027-01-15~Due: 2027-01-22                    | line 4 is only text
          Attempts: unlimited                                | line 3 is only text
          Late work loses 10 % a day.                        | line 3 is only text
          Read the paper.                                    | 10  question three, a choice: b) Two. More than half.
          Read the paper.                                    | 10  question five, a number: 3
          """)
  void lintPrintsWhatItUnderstood(String lines, String printed) throws IOException {
    assertThat(lint(0, lines)).contains(printed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          Pass mark is 80 %                                  | 3: this looks like a pass mark
          The pass mark is 80.                               | 3: this looks like a pass mark
          Due on Friday. Pass mark: 80 %                     | 3: this looks like a pass mark
          You need 15 points to pass.                        | 3: this looks like a pass mark
          Pas mark: 80 %                                     | 3: this looks like a pass mark
          Pass mark: 60 %~The pass mark is 80 %.             | 4: this looks like a pass mark
          "## lesson elections, 10p"                         | 3: this line looks like an item
          "## lesson elections, points: 10"                  | 3: this line looks like an item
          "## lesson elections (10 Punkte)"                  | 3: this line looks like an item
          "## lesson elections, ten points"                  | 3: this line looks like an item
          "## Lektion elections, 10 credits"                 | 3: this line looks like an item
          - First: puzzle no-leader (10)                     | 3: this line looks like an item
          Late penalty: 5 points                             | 3: a late penalty needs a due date
          Due: 2027-01-15~Late penalty: 5 points             | 3: with a late penalty, the due date needs its time zone
          Due: Friday~Late penalty: 5 points                 | 3: the lab cannot read this due date
          Due: 2027-02-30 UTC~Late penalty: 5 points         | 3: there is no such day
          Due: 2027-01-15 UTC~Late penalty: 101 %            | 4: the late penalty is above the total
          Due: 2027-01-15 UTC~Late penalty: 5 % per week     | 4: this looks like the setting "late penalty"
          Due: 2027-01-15 UTC~Late penality: 5 %             | 4: this looks like the setting "late penalty"
          Due 2027-01-15                                     | 3: this looks like the setting "due"
          Attempts: latest                                   | 3: this looks like the setting "attempts"
          Attempts: last~Attempts: first                     | 4: line 3 has the setting
          Student id: mail~Student id: number                | 4: line 3 has the setting
          experiment tail, 1 point~```aks id=a~Why?~answer: sentence~``` | 6: this answer is in no question
          """)
  void aLineThatIsNearlyAnItemOrASettingIsAMistake(String lines, String message)
      throws IOException {
    assertThat(lint(2, lines)).contains("a.md:" + message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Your program must pass 100 % of the tests.",
        "You need 50 % to pass.",
        "Pass mark: 60 %~The pass mark is 12 points, as in week 2.",
        "## Part 1: reading",
        "## Lesson quiz.md: what to watch",
        "- lesson elections is a good preparation for week 2",
        "Due to the holiday, plan 3 hours."
      })
  void honestProseIsValid(String lines) throws IOException {
    assertThat(lint(0, lines)).doesNotContain("only text");
  }

  @Test
  void withoutAPenaltyTheZoneIsThatOfTheMachine() throws IOException {
    assertThat(lint(0, "Due: 2027-01-15")).contains("2027-01-15 23:59 " + ZoneId.systemDefault());
  }

  @Test
  void studentsSeeTheSettingsAndNoGradeUsesAMisreadFile() throws IOException {
    lab.write("b.md", "Attempts: last\n\nlesson quiz.md, 2 points\n\nDue: 2027-01-15 UTC\n");
    assertThat(lab.run(0, "assignment start b.md --student anna"))
        .contains("Attempts: last", "Due: 2027-01-15 UTC");
    lab.write("b.md", "The pass mark is 80 %.\n\nlesson quiz.md, 2 points\n");
    assertThat(lab.run(2, "assignment grade b.md .")).contains("looks like a pass mark");
  }
}
