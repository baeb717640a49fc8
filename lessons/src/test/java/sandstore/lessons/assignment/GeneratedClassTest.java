// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.common.io.Resources;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.LongForm;
import sandstore.TestSize;
import sandstore.lab.syntax.CommandLineParser;

/** Each student of a class gets the row that her work deserves, whatever the others hand in. */
@Tag("slow")
class GeneratedClassTest {
  private static final int STUDENTS = TestSize.of(40, 200);
  private static final List<String> ODD_NAMES =
      List.of(
          "=1+1",
          "Müller, \"Eva\"",
          "<b>x",
          "007",
          "李 明",
          "o'neil $(x)",
          "a;b",
          "-rf",
          "x".repeat(120));

  /** What else lies in each student's folder. */
  private static final List<String> CLUTTER =
      List.of(
          "raft.sh",
          "raft.go",
          "Raft.java",
          "placement.go",
          "Placement.java",
          "week0/raft.py",
          "docs/contract.md",
          ".git/config",
          "node_modules/fs/index.js",
          "venv/lib/json.py");

  private static final List<String> LANGUAGES = List.of("raft.py", "raft.mjs");

  /** What a student does, with the points of the quiz, the puzzle and the Raft, and a reason. */
  private enum Kind {
    GOOD("10 10 20", ""),
    PARTIAL("5 0 0", "question three: skipped"),
    COPIED("? ? ?", "the teacher decides"),
    EDITED_ID("0 0 0", "was recorded by"),
    EDITED_RECORDING("0 10 20", "does not match its checksum"),
    DAMAGED("0 0 0", "is not a zip file"),
    ENDLESS("10 10 0", "did not answer within"),
    HUGE("0 10 20", "too large"),
    OTHER_FILE("0 0 0", "not a submission"),
    ABSENT("0 0 0", "nothing was handed in");

    private final String points;
    private final String reason;

    Kind(String points, String reason) {
      this.points = points;
      this.reason = reason;
    }

    /** Each program of this class is there several times, also each wrong one. */
    boolean hasProgram() {
      return !Set.of(EDITED_ID, DAMAGED, OTHER_FILE, ABSENT).contains(this);
    }

    static Kind of(int student) {
      Kind kind = values()[student % values().length];
      return kind == HUGE && student > 3 * values().length ? GOOD : kind;
    }
  }

  @TempDir Path folder;

  private static String id(int student) {
    return ODD_NAMES.get(student % ODD_NAMES.size()) + " " + student;
  }

  private Path file(int student) {
    return folder.resolve("in").resolve(id(student) + ".zip");
  }

  @Test
  @LongForm
  void eachStudentGetsTheExpectedRow() throws Exception {
    try (ClassroomLab lab = new ClassroomLab(folder)) {
      lab.write("quiz.md", ClassroomLab.QUIZ);
      lab.write(
          "a.md",
          "lesson quiz.md, 10 points\nexercise no-vote-limit, 10 points\nexercise raft up to election, 20 points\n");
      Files.createDirectory(folder.resolve("in"));
      for (String file : CLUTTER) {
        Files.setLastModifiedTime(lab.write(file, "exit 1 # private\n"), FileTime.fromMillis(1000));
      }
      StringBuilder roster = new StringBuilder("Name;ID\r\n");
      String raft = ClassroomLab.correctRaft();
      for (int student = 0; student < STUDENTS; student++) {
        roster.append(
            "Student %s;\"%s\"\r\n".formatted(student, id(student).replace("\"", "\"\"")));
        handIn(lab, student, raft);
      }
      lab.write("class.csv", roster.toString());

      lab.run(1, "assignment grade a.md in --roster class.csv --run-programs --report grades.csv");

      List<StudentGrade> rows = lab.result(Gradebook.class).students();
      assertThat(rows).hasSize(STUDENTS);
      for (int student = 0; student < STUDENTS; student++) {
        String id = id(student);
        StudentGrade row = Iterables.find(rows, one -> one.student().equals(id));
        // Other tests share this machine. If they overload it, a timeout proves no endless loop.
        boolean excused =
            Kind.of(student) == Kind.ENDLESS && row.toString().contains("machine was overloaded");
        assertThat(row.items().stream().map(ItemGrade::shown).collect(Collectors.joining(" ")))
            .as("%s", row)
            .isEqualTo(excused ? "10 10 ?" : Kind.of(student).points);
        assertThat(row.items().toString()).contains(Kind.of(student).reason);
        assertThat(row.remarks().toString().contains("the same program"))
            .as("%s", row)
            .isEqualTo(Kind.of(student).hasProgram());
      }
      try (CSVParser csv =
          CSVFormat.RFC4180.parse(
              new StringReader(Files.readString(folder.resolve("grades.csv"))))) {
        assertThat(csv.getRecords())
            .hasSize(STUDENTS + 1)
            .allMatch(row -> row.size() == 17 && !row.get(0).matches("[-=<].*"));
      }
    }
  }

  private void handIn(ClassroomLab lab, int student, String raft) throws IOException {
    int good = student - student % Kind.values().length;
    String main = LANGUAGES.get(good / Kind.values().length % LANGUAGES.size());
    switch (Kind.of(student)) {
      case GOOD ->
          work(
              lab,
              student,
              "answer b; answer 3; lesson quit; " + ClassroomLab.WINNING_MOVES,
              main,
              Resources.toString(Resources.getResource("raft-programs/" + main), UTF_8));
      case PARTIAL -> work(lab, student, "skip; answer 3", "raise ValueError('unfinished')\n");
      case COPIED -> Files.copy(file(good), file(student));
      case EDITED_ID -> {
        Files.copy(file(good), file(student));
        edit(
            student,
            "submission.txt",
            _ -> ("sandstore submission 2\nstudent " + id(student)).getBytes(UTF_8));
      }
      case EDITED_RECORDING -> {
        work(lab, student, "answer a; answer 3; lesson quit; " + ClassroomLab.WINNING_MOVES, raft);
        edit(
            student,
            "quiz/01/1.rec",
            bytes ->
                new String(bytes, ISO_8859_1)
                    .replace("three a a", "three b b")
                    .getBytes(ISO_8859_1));
      }
      case DAMAGED ->
          Files.write(file(student), Arrays.copyOf(Files.readAllBytes(file(good)), 900));
      case ENDLESS ->
          work(
              lab,
              student,
              "answer b; answer 3; lesson quit; " + ClassroomLab.WINNING_MOVES,
              raft.replace(
                  "def replicate(self, peer: str) -> None:\n",
                  "def replicate(self, peer: str) -> None:\n        __import__('time').sleep(1000)\n"));
      case HUGE -> {
        work(lab, student, "lesson quit; " + ClassroomLab.WINNING_MOVES, raft);
        edit(student, "quiz/01/1.rec", _ -> new byte[65 << 20]);
      }
      case OTHER_FILE -> lab.write("in/" + id(student) + "/homework.docx", "");
      case ABSENT -> assertThat(file(student)).doesNotExist();
    }
  }

  private void work(ClassroomLab lab, int student, String lines, String raft) throws IOException {
    work(lab, student, lines, "raft.py", raft);
  }

  private void work(ClassroomLab lab, int student, String lines, String main, String raft)
      throws IOException {
    for (String earlier : LANGUAGES) {
      Files.setLastModifiedTime(lab.write(earlier, "unfinished"), FileTime.fromMillis(2000));
    }
    lab.write(main, raft);
    lab.run(0, "assignment start a.md --student=" + CommandLineParser.quoted(id(student)));
    lab.run(0, "assignment open 1; " + lines + "; assignment submit mine.zip");
    assertThat(lab.result(StudentActions.Packed.class).files().keySet())
        .filteredOn(name -> name.startsWith("programs/"))
        .containsExactly("programs/raft/" + main);
    Files.move(folder.resolve("mine.zip"), file(student));
  }

  private void edit(int student, String name, UnaryOperator<byte[]> change) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(file(student))) {
      Files.write(zip.getPath(name), change.apply(Files.readAllBytes(zip.getPath(name))));
    }
  }
}
