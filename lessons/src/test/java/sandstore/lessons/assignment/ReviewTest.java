// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A teacher decides, late files come, and she grades again. */
@Tag("slow")
class ReviewTest {
  private static final String GRADE = "assignment grade week.md in --roster class.csv";
  private static final String ITEMS =
      """
      ## experiment copysets, 30 points
      ```ask id=pick
      Which placement loses data more often?
      a) random
      b) copyset
      answer: a
      because: It has more fatal triples.
      ```
      ```ask id=why
      Why is that so?
      answer: sentence
      ```
      """;

  @TempDir Path folder;
  private ClassroomLab lab;

  @BeforeEach
  void open() throws IOException {
    lab = new ClassroomLab(folder);
    lab.write("week.md", "# Week\n\n" + ITEMS);
    lab.write("class.csv", "Name,Email\nAnna,anna@x.org\nBen,ben@x.org\n");
    Files.createDirectory(folder.resolve("in"));
  }

  @AfterEach
  void close() {
    lab.close();
  }

  private void submit(String id, String pick, String why, String file) {
    lab.run(0, "assignment start week.md --student " + id + "; assignment answer pick " + pick);
    if (!why.isEmpty()) {
      lab.run(0, "assignment answer why '" + why + "'");
    }
    lab.run(0, "assignment submit 'in/" + file + ".zip' --force");
  }

  private List<String> totals(int status, String line) {
    lab.run(status, line);
    return lab.result(Gradebook.class).students().stream().map(StudentGrade::shown).toList();
  }

  @Test
  void aDecisionHoldsUntilItsAnswerChanges() throws IOException {
    submit("anna@x.org", "a", "=1; *many* triples", "a");
    submit("ben@x.org", "b", "luck", "b");
    assertThat(totals(1, GRADE)).containsExactly("10+?", "?");
    assertThat(lab.run(0, "assignment review"))
        .containsSubsequence(
            "Why is that so?", "1  Anna", "? of 10", "=1; *many* triples", "2  Ben", "luck")
        .doesNotContain("Which placement");
    lab.run(0, "assignment decide 1 7,5 \"Say it's 'fatal' # now\"; assignment decide 2 0");
    assertThat(lab.run(1, GRADE + " --report g.md")).contains("read 2 decisions");
    assertThat(folder.resolve("g.md")).content().contains("17.5, passed", "Say it's 'fatal'");

    submit("anna@x.org", "b", "=1; *many* triples", "a");
    submit("ben@x.org", "a", "more sets of nodes", "b");
    assertThat(totals(1, GRADE)).containsExactly("7.5", "10+?");

    lab.run(0, "assignment review pick; assignment decide 1 10 'b can be defended'");
    assertThat(totals(3, GRADE)).containsExactly("17.5", "10+?");
    lab.run(0, "assignment review anna@x.org; assignment decide 1 30");
    assertThat(totals(3, GRADE)).containsExactly("30", "10+?");
    lab.run(0, "assignment decide 1-2 computed");
    assertThat(totals(1, GRADE)).containsExactly("7.5", "10+?");
  }

  @Test
  void aWrongDecisionChangesNothing() throws IOException {
    assertThat(lab.run(2, "assignment review")).contains("graded no class");
    submit("anna@x.org", "a", "triples", "a");
    lab.run(1, GRADE);
    lab.run(0, "assignment review");
    assertThat(lab.run(2, "assignment decide 1 11")).contains("only 10 points");
    assertThat(lab.run(2, "assignment decide 1-2 1")).contains("no entry 1-2");
    assertThat(lab.run(2, "assignment decide 1 good")).contains("is not points");
    assertThat(folder.resolve("week.decisions")).doesNotExist();

    Path diary = lab.write("week.decisions", "my diary\n");
    assertThat(lab.run(2, "assignment decide 1 5")).contains("week.decisions:1");
    assertThat(diary).hasContent("my diary");
  }

  @Test
  void aTeacherCanWriteTheFileHerself() throws IOException {
    submit("annna", "a", "triples", "a");
    lab.write(
        "week.decisions",
        """
        \uFEFF# mine\r
        ID  Annna  anna@x.org\r
        points Anna@x.org "Experiment copysets" "question why" any 6\r
        points ben@x.org 'experiment copysets' all any 15 "oral exam"
        points carl 'experiment copysets' all any 15
        """);
    assertThat(totals(0, GRADE)).containsExactly("16", "15");
    assertThat(lab.result(Gradebook.class).leftOut())
        .singleElement()
        .asString()
        .startsWith("week.decisions:5");
    lab.write("week.decisions", "points ben@x.org 'experiment copysets' all any 31\n");
    assertThat(lab.run(2, GRADE)).contains("week.decisions:1", "more than the 30");
  }

  @ParameterizedTest
  @CsvSource({"best,10,0", "last,4,2", "first,0,0"})
  void theRuleChoosesAmongAttemptsAfterThePenalty(String rule, String total, int days)
      throws IOException {
    lab.write(
        "week.md",
        "# Week\n\nDue: 2027-01-15 23:59 Asia/Tokyo\n\nLate penalty: 3 points per day\n\nAttempts: %s\n\n%s"
            .formatted(
                rule, ITEMS.substring(0, ITEMS.indexOf("```ask id=why")).replace("30", "20")));
    submit("anna@x.org", "b", "", "Week_anna_attempt_2027-01-14-10-00-00_w");
    submit("anna@x.org", "a", "", "Week_anna_attempt_2027-01-15-23-59-59_w");
    submit("anna@x.org", "a", "", "Week_anna_attempt_2027-01-17-00-00-00_w");
    assertThat(totals(1, GRADE).getFirst()).isEqualTo(total);
    StudentGrade anna = lab.result(Gradebook.class).students().getFirst();
    assertThat(anna.handedIn().daysLate()).isEqualTo(days);
    assertThat(anna.handedIn().text()).endsWith("Asia/Tokyo, by Blackboard's file name");
    assertThat(anna.remarks().getFirst()).contains("3 attempts", "01-14", "01-15", "01-17");
  }

  @Test
  void canvasSaysWhoIsLateAndTheTeacherCanWaiveThePenalty() throws IOException {
    lab.write("week.md", "# Week\n\nDue: 2000-01-15 UTC\n\nLate penalty: 4 points\n\n" + ITEMS);
    submit("anna@x.org", "a", "so", "adleranna_LATE_11_901_w");
    submit("ben@x.org", "a", "so", "bergben_12_902_w");
    assertThat(totals(3, GRADE + " --report g.csv")).containsExactly("6+?", "10+?");
    assertThat(folder.resolve("g.csv")).content().contains("days late,penalty", "student's clock");
    lab.run(0, "assignment review penalty; assignment decide 1 0 'was ill'");
    assertThat(totals(3, GRADE)).containsExactly("10+?", "10+?");
  }
}
