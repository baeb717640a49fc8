// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Streams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.reply.JsonLines;
import tools.jackson.databind.JsonNode;

/** What a student hands in, and what the grader makes of a program that does not pass. */
@Tag("slow")
class ProgramGradingTest {
  private static final String GRADE = "assignment grade a.md in --run-programs --report g.json";

  @TempDir Path folder;
  private ClassroomLab lab;

  @BeforeEach
  void writeAssignment() throws IOException {
    lab = new ClassroomLab(folder);
    lab.write("a.md", "exercise raft up to election, 8 points\n");
    Files.createDirectory(folder.resolve("in"));
  }

  @AfterEach
  void closeLab() {
    lab.close();
  }

  private String submit(String student) {
    return lab.run(
        0,
        "assignment start a.md --student %s; assignment submit in/%s.zip"
            .formatted(student, student));
  }

  private void submitScript(String student, String script) throws IOException {
    lab.write("raft.sh", script);
    var _ = submit(student);
  }

  /** One field of each student's row, in the order of their ids. */
  private List<String> graded(String field) throws IOException {
    JsonNode report = JsonLines.MAPPER.readTree(folder.resolve("g.json").toFile());
    return Streams.stream(report.findValue("students"))
        .map(row -> row.get(field).toString())
        .toList();
  }

  @Test
  void theSubmissionNamesWhatItTakesAndWhatItLeavesOut() throws Exception {
    lab.write("docs/diary.txt", "private");
    lab.write("lab/other.py", "private");
    lab.write("week1.py", "private");
    Files.setLastModifiedTime(lab.write("raft.sh", "exit 1"), FileTime.fromMillis(1000));
    lab.write("rules.py", ClassroomLab.correctRaft());
    lab.write(
        "raft.py",
        "# The lab has docs, and so has week1.\nimport runpy\nrunpy.run_path('rules.py', run_name='__main__')\n");
    assertThat(submit("anna"))
        .contains("is raft.py and rules.py", "left out: raft.sh and week1.py")
        .doesNotContain("diary", "other.py", "programs/raft/week1.py");
    assertThat(lab.run(0, GRADE)).contains("8 of 8");
  }

  @Test
  void aFaultOfTheMachineIsUnknownAndACopyIsStillRemarked() throws Exception {
    submitScript("anna", "exec no-such-language raft.x");
    submitScript("ben", "# mine\nexec no-such-language raft.x");
    submitScript("carl", "no-such-compiler raft.x || exit 1");
    submitScript("dana", "kill -9 $$");
    submitScript("emil", "exit 1");
    var _ = lab.run(1, GRADE);
    assertThat(graded("unknown")).map(Double::valueOf).containsExactly(8.0, 8.0, 8.0, 8.0, 0.0);
    assertThat(graded("remarks").getFirst()).contains("the same program as ben");
    try (Stream<Path> files = Files.walk(folder)) {
      assertThat(
              files
                  .filter(Files::isRegularFile)
                  .filter(file -> file.toString().contains("/verdicts/")))
          .hasSize(1);
    }
  }

  @Test
  void anUnchangedSkeletonIsNoCopy() throws Exception {
    var _ = ClassroomLab.correctRaft();
    var _ = lab.run(0, "exercise start raft");
    var _ = submit("anna");
    var _ = submit("ben");
    var _ = lab.run(1, GRADE);
    assertThat(graded("unknown")).map(Double::valueOf).containsExactly(0.0, 0.0);
    assertThat(graded("remarks")).noneMatch(remarks -> remarks.contains("the same program"));
  }

  @Test
  void aLanguageInWhichTheSkeletonFailsGivesNoZero() throws Exception {
    lab.write("raft.py", ClassroomLab.correctRaft());
    var _ = submit("anna");
    lab.write("old/json.py", "raise SyntaxError('too old')");
    var _ = lab.run(3, GRADE + " --allow old --allow PYTHONPATH=" + folder.resolve("old"));
    assertThat(graded("items").getFirst()).contains("the lab's own raft.py fails here too");
    assertThat(lab.run(0, GRADE)).contains("8 of 8");
  }

  @Test
  void whatHasPassedForTheStudentIsNoZeroForTheTeacher() throws Exception {
    lab.write("raft.py", "import os\nassert os.environ['HERS']\n" + ClassroomLab.correctRaft());
    var _ = submit("ben");
    assertThat(lab.run(0, "assignment check --run-programs --allow HERS=1")).contains("8 of 8");
    var _ = submit("anna");
    var _ = lab.run(1, GRADE + " --again");
    assertThat(graded("unknown")).map(Double::valueOf).containsExactly(8.0, 0.0);
    assertThat(graded("items").getFirst()).contains("passed on the student's machine");
  }

  @Test
  void aDecidedProgramDoesNotRunAgain() throws Exception {
    submitScript("anna", "exec no-such-language");
    var _ = lab.run(3, GRADE);
    lab.write("a.decisions", "points anna 'exercise raft up to election' all any 6\n");
    var _ = lab.run(0, GRADE);
    assertThat(graded("items").getFirst()).doesNotContain("not found");
    var _ = lab.run(0, GRADE + " --again");
    assertThat(graded("items").getFirst()).contains("not found");
  }
}
