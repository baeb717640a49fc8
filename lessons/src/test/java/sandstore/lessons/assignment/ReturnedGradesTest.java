// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The grades go back in the teacher's own file. Anna and Zoe have earned 2.5 points. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReturnedGradesTest {
  private static final String WORKSHEET =
      """
      Identifier,Full name,Email address,Grade,Maximum Grade,Last modified (submission),Last modified (grade)
      Participant 71,Anna Berg,anna@x.org,%s,2.50,"Friday, 15 January 2027, 11:58 PM",-
      Participant 72,Anna Berg,berg@x.org,%s,2.50,-,-
      """;

  private ClassroomLab lab;

  @BeforeAll
  void handIn(@TempDir Path folder) throws IOException {
    lab = new ClassroomLab(folder);
    lab.write("a.md", "# Week 1\n\n## exercise no-vote-limit, 2.5 points\n");
    Files.createDirectories(folder.resolve("in"));
    lab.run(0, "assignment start a.md --student anna; " + ClassroomLab.WINNING_MOVES);
    lab.run(0, "assignment submit in/one.zip");
    lab.run(0, "assignment start a.md --student zoe; " + ClassroomLab.WINNING_MOVES);
    lab.run(0, "assignment submit zoe.zip");
  }

  @AfterAll
  void close() {
    lab.close();
  }

  private String grade(int status, String roster, String work) throws IOException {
    lab.write("class.csv", roster);
    return lab.run(
        status, "assignment grade a.md " + work + " --roster class.csv --return back.csv");
  }

  private Path back() {
    return lab.folder.resolve("back.csv");
  }

  private String copyOfAnnasWork(String name) throws IOException {
    Files.write(lab.write(name, ""), Files.readAllBytes(lab.folder.resolve("in/one.zip")));
    return Path.of(name).getName(0).toString();
  }

  @Test
  void aTableKeepsItsFormAndGetsOneMoreColumn() throws IOException {
    String reply =
        grade(
            1,
            "\uFEFFName;ID;Login;Note\r\n\"Berg; A\";007;anna\r\nIto;008;ben;x\r\n",
            "in zoe.zip");
    assertThat(Files.readString(back()))
        .isEqualTo(
            "\uFEFFName;ID;Login;Note;Week 1\r\n\"Berg; A\";007;anna;;2,5\r\nIto;008;ben;x;0\r\n");
    assertThat(reply).contains("ids from ID and Login", "not on the roster: zoe");
  }

  @Test
  void aPlainListGetsAHeader() throws IOException {
    grade(1, "ben\n\nanna\n", "in");
    assertThat(back()).hasContent("ID,Week 1\nben,0\nanna,2.5\n");
  }

  @Test
  void canvasGetsItsOwnColumnAndKeepsTheTeachersGrades() throws IOException {
    String export =
        """
        Student,ID,SIS Login ID,Section,Week 1 (12),Week 10 (13)
        ,,,,Manual Posting,
        "    Points Possible",,,,%s,5.00
        "Berg, Anna",101,anna,A,%s,4.00
        "Ito, Ben",102,ben,A,2.00,
        "Orr, Zoe",103,zoe,A,EX,
        "Student, Test",999,0a1b,A,,
        """;
    assertThat(grade(1, export.formatted("3.00", "1.00"), "in zoe.zip"))
        .contains("filled your column Week 1 (12)", "kept your 2.00 of Ito, Ben (102); EX of Orr")
        .contains("1.00 of Berg, Anna (101) with 2.5");
    assertThat(back()).hasContent(export.formatted("2.5", "2.5"));
  }

  @Test
  void moodlesWorksheetGivesTheTimeAndTakesTheGrade() throws IOException {
    grade(
        1,
        WORKSHEET.formatted("", ""),
        copyOfAnnasWork("own/Anna Berg_71_assignsubmission_file_/a.zip"));
    assertThat(back()).hasContent(WORKSHEET.formatted("2.5", "0"));
    assertThat(annasTime().time()).startsWith("2027-01-15T23:58");

    grade(
        1,
        WORKSHEET.formatted("", ""),
        copyOfAnnasWork("next/Anna Berg_95_assignsubmission_file_/a.zip"));
    assertThat(annasTime().source()).isEqualTo("the student's clock");
  }

  private StudentGrade.Lateness annasTime() {
    return lab.result(Gradebook.class).students().getFirst().handedIn();
  }

  @Test
  void workInTheFolderOfANamesakeIsUndecidedAndGetsNoNumber() throws IOException {
    String work = copyOfAnnasWork("other/Anna Berg_72_assignsubmission_file_/a.zip");
    assertThat(grade(3, WORKSHEET.formatted("", "1.00"), work))
        .contains("no number for 2 students");
    assertThat(back()).hasContent(WORKSHEET.formatted("", "1.00"));
  }

  @Test
  void aGermanWorksheetGetsADecimalComma() throws IOException {
    String sheet =
        """
        ID,Vollständiger Name,Anmeldename,Bewertung,Bestwertung,Zuletzt geändert (Abgabe),Zuletzt geändert (Bewertung)
        Teilnehmer/in71,Anna Berg,anna,%s,"2,50",-,-
        """;
    grade(0, sheet.formatted(""), "in --id-column Anmeldename");
    assertThat(Files.readString(back())).isEqualTo(sheet.formatted("\"2,5\""));
  }

  @Test
  void whatCannotBeReturnedIsRefusedBeforeAFileIsWritten() throws IOException {
    assertThat(grade(2, WORKSHEET.formatted("", "").replace("2.50", "100.00"), "in --report r.csv"))
        .contains("maximum grade 100.00, but the assignment has 2.5 points");
    assertThat(grade(2, "ID,Week 1 (1),Week 1 (2)\nanna,,\n", "in")).contains("several columns");
    assertThat(grade(2, "anna\n", "in --report back.csv --force")).contains("a file of its own");
    grade(0, "anna\n", "in");
    String again = "assignment grade a.md in --roster back.csv --return back.csv";
    assertThat(lab.run(2, again + " --report r.csv")).contains("exists already");
    assertThat(lab.folder.resolve("r.csv")).doesNotExist();
    assertThat(lab.run(0, again + " --force")).contains("filled your column Week 1");
  }

  @Test
  void gradescopeWithoutUsersGradesTheIdInside() throws IOException {
    lab.write("metadata.json", "{\"users\": []}");
    lab.run(0, "assignment grade a.md in --roster metadata.json --for gradescope --report r.json");
    assertThat(lab.folder.resolve("r.json")).content().contains("\"score\" : 2.5");
  }
}
