// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lessons.grade.HandIn;
import sandstore.lessons.grade.ItemResult;
import sandstore.lessons.grade.ItemResult.Outcome;
import sandstore.lessons.grade.ItemResult.Share;
import sandstore.lessons.ownraft.RaftItem;
import sandstore.ownraft.search.RaftStage;

/** What a student and a teacher learn from a grading. */
@Tag("slow")
class FeedbackTest {
  private static final String GRADE = "assignment grade a.md in --feedback out --report all.md";

  @TempDir Path folder;
  private ClassroomLab lab;

  @BeforeEach
  void open() throws IOException {
    lab = new ClassroomLab(folder);
    lab.write(
        "quiz.md",
        ClassroomLab.QUIZ + "```ask id=why\nWhy *more* than half?\nanswer: sentence\n```\n");
    lab.write("a.md", "# Week 1\n\nlesson quiz.md, 9 points\n");
  }

  @AfterEach
  void close() {
    lab.close();
  }

  private void handIn(String student, String file, String answers) throws IOException {
    lab.run(0, "assignment start a.md --student " + student + "; assignment open 1; " + answers);
    lab.run(0, "assignment submit mine.zip");
    MoreFiles.createParentDirectories(folder.resolve(file));
    Files.move(folder.resolve("mine.zip"), folder.resolve(file));
  }

  private String read(String file) throws IOException {
    return Files.readString(folder.resolve(file));
  }

  /** The words that a browser shows. */
  private static String words(String html) {
    return html.replaceAll("(?s)<style>.*</style>|<[^>]*>", " ").replaceAll("\\s+", " ");
  }

  @Test
  void aPageDefendsEachLostPointAndFollowsTheDecisions() throws IOException {
    handIn("anna", "in/anna.zip", "answer a; answer 3; answer '<script>*x*</script> [a](//b)'");

    assertThat(lab.run(3, GRADE)).contains("1 page with points that are not decided yet");
    assertThat(read("out/anna.html")).doesNotContain("<script", "<a ", "://");
    assertThat(words(read("out/anna.html")))
        .containsSubsequence(
            "Total 3 of 9, and 3 not decided yet",
            "by the student's clock",
            "question three 0 of 3 How many of three are a majority?",
            "Your first answer a) One",
            "question five 3 of 3",
            "Your first answer &lt;script&gt;*x*&lt;/script&gt; [a](//b)",
            "Unpack the zip file",
            "lab replay quiz/01/1.rec");

    lab.run(0, "assignment review; assignment decide 1 2 'Two <b>majorities</b> meet.'");
    assertThat(lab.run(0, GRADE)).doesNotContain("not decided");
    assertThat(words(read("out/anna.html")))
        .contains("Total 5 of 9", "Comment Two &lt;b&gt;majorities&lt;/b&gt; meet.")
        .doesNotContain("not decided");
  }

  @Test
  void anEditedPageStopsAllWritingAndAnOldPageIsNamed() throws IOException {
    handIn("zoe", "in/zoe.zip", "answer b; answer 3; skip");
    lab.run(0, GRADE);
    String report = read("all.md");
    lab.write("out/zoe.html", "my own words");
    handIn("anna", "in/anna.zip", "answer b; answer 3; skip");

    assertThat(lab.run(2, GRADE)).contains("zoe.html exists already");
    assertThat(read("out/zoe.html")).isEqualTo("my own words");
    assertThat(read("all.md")).isEqualTo(report);
    assertThat(folder.resolve("out/anna.html")).doesNotExist();

    lab.run(0, GRADE + " --force");
    assertThat(lab.run(0, "assignment grade a.md in/zoe.zip --feedback out"))
        .contains("1 page left from an earlier grading: anna.html");
    assertThat(lab.run(2, "assignment grade a.md in --feedback in/out")).contains("among the");
    assertThat(lab.run(2, "assignment grade a.md in --feedback a.md")).contains("is a file");
  }

  @Test
  void noPageNamesAnotherStudent() throws IOException {
    handIn("anna", "in/anna.zip", "answer b; answer 3; skip");
    Files.copy(folder.resolve("in/anna.zip"), folder.resolve("in/copy of anna.zip"));
    try (FileSystem zip = FileSystems.newFileSystem(folder.resolve("in/copy of anna.zip"))) {
      Path cover = zip.getPath("submission.txt");
      Files.writeString(cover, Files.readString(cover).replace("anna", "ben"));
    }

    lab.run(1, GRADE);
    assertThat(read("all.md")).contains("was recorded by anna");
    assertThat(read("out/ben.html")).contains("by another student id").doesNotContain("anna");

    lab.run(1, "assignment grade a.md in/anna.zip --student cem --feedback out");
    assertThat(read("out/cem.html")).contains("of another student id").doesNotContain("anna");
  }

  @Test
  void aDamagedUploadToMoodleGetsItsPageToo() throws IOException {
    handIn("anna", "in/Anna Adler_11_assignsubmission_file/w.zip", "answer b; answer 3; skip");
    lab.write("in/Ben Berg_12_assignsubmission_file/w.zip", "no zip file");
    lab.write("class.csv", "Name,ID\nAnna Adler,anna\nBen Berg,ben\nCem Can,cem\n");

    assertThat(lab.run(1, GRADE + " --roster class.csv")).contains("1 page that Moodle will skip");

    assertThat(read("out/Anna-Adler_11_assignsubmission_file_feedback.html")).contains("6 of 9");
    assertThat(read("out/Ben-Berg_12_assignsubmission_file_feedback.html")).contains("not a zip");
    assertThat(read("out/cem.html")).contains("nothing was handed in");
  }

  @Test
  void theClassMissesWhatItsGradedStudentsHaveLost() throws IOException {
    handIn("anna", "in/anna.zip", "answer a; answer 4; answer Because");
    handIn("ben", "in/ben.zip", "answer a; answer 3; answer Because");
    handIn("cem", "in/cem.zip", "answer b; answer 3; answer Overlap");
    lab.write("class.csv", "anna\nben\ncem\nabsent\n");
    String grade = GRADE + " --roster class.csv";

    assertThat(lab.run(1, grade))
        .contains("2 of 3  lesson quiz, question three  most often (2 students): a) One");

    assertThat(lab.result(Gradebook.class).missed())
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("question")
        .containsExactly(
            new ClassMiss("lesson quiz", "", "", 2, 2, "question three", 2),
            new ClassMiss("lesson quiz", "question three", "", 3, 2, "a) One", 2),
            new ClassMiss("lesson quiz", "question five", "", 3, 1, "4", 1));
    assertThat(read("all.md"))
        .contains("- **1 of 3** in lesson quiz, question five\n  - And of five?\n");

    lab.run(1, "assignment review; assignment decide 1 0; " + grade);
    assertThat(lab.result(Gradebook.class).missed())
        .filteredOn(miss -> miss.share().equals("question why"))
        .singleElement()
        .matches(miss -> miss.missed() == miss.graded() && miss.most().equals("Because"));
  }

  @Test
  void aRaftIsCountedAtItsFirstLostStageOnly() {
    var entry = new Assignment.Entry(RaftItem.upTo(RaftStage.RESTART), 9, "");
    var upload = Upload.of(List.of(new HandIn(List.of("w"), Optional.empty(), "", false)));
    List<GradedClass.GradedStudent> students = new ArrayList<>();
    for (int passed : List.of(0, 1, 1, 2, 3)) {
      ItemResult result =
          ItemResult.of(
              IntStream.range(0, 3)
                  .mapToObj(i -> new Share("s" + i, i < passed ? Outcome.EARNED : Outcome.OWED, ""))
                  .toList());
      List<ItemGrade> items = List.of(ItemGrade.of(entry, result));
      students.add(
          new GradedClass.GradedStudent(
              Roster.Member.of(List.of("id"), ""),
              new StudentGrade("", "", "", 0, 0, "", items, List.of(), StudentGrade.Lateness.NONE),
              List.of(result),
              upload.stream().findFirst(),
              upload));
    }

    assertThat(ClassMiss.in(List.of(entry.item()), students))
        .containsExactly(new ClassMiss("exercise raft", "", "", 5, 4, "stops at stage s1", 2));
  }
}
