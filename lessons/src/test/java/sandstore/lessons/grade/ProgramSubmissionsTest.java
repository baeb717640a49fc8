// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import com.google.common.io.MoreFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lab.source.ProgramSources;
import sandstore.lessons.work.Student;

/**
 * Which files belong to one learner. A name with {@code <} stands for a file that reads the
 * standard input.
 */
class ProgramSubmissionsTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          raft.py< counting.py                            | python3 raft.py [counting.py, raft.py]
          raft.py< ana.py<                                | python3 raft.py [raft.py]; python3 raft.py [raft.py]
          ana/raft.py< ana/rules.py                       | python3 raft.py [raft.py, rules.py]
          ana/Raft.PY ana/lib/wire.py< ana/docs/notes.txt | python3 raft.py [lib/wire.py, raft.py]
          ana/main.py< ana/raft.py                        | python3 main.py [main.py, raft.py]
          ana/raft.py< ana/raft_old.py< ana/test_raft.py< | python3 raft.py [raft.py, raft_old.py, test_raft.py]
          ana/raft.go< ana/rules.go ana/go.mod            | GO111MODULE=auto go run raft.go [go.mod, raft.go, rules.go]
          class/raft.py< class/raft_ana.py<               | python3 raft.py [raft.py]; python3 raft.py [raft.py]
          class/raft.py< class/raft-ana/raft.py<          | python3 raft.py [raft.py]; python3 raft.py [raft.py]
          class/ana.py< class/ben.mjs                     | python3 raft.py [raft.py]; node raft.mjs [raft.mjs]
          """)
  void filesAreGroupedByLearner(String files, String programs) throws Exception {
    for (String name : Splitter.on(' ').split(files)) {
      Path file = folder.resolve(name.replace("<", ""));
      MoreFiles.createParentDirectories(file);
      Files.writeString(file, name.endsWith("<") ? "stdin" : "rules");
    }
    assertThat(ProgramSubmissions.in(folder).programs())
        .extracting(program ->
            ProgramSources.of(program.files(), program.main()).command()
                + " "
                + program.files().keySet())
        .containsExactlyInAnyOrderElementsOf(Splitter.on("; ").split(programs));
  }

  @Test
  void aWarningIsReportedAndFailsNoClass() {
    var row = new GradedSubmission("ana", List.of(), 0, true, List.of(ItemResult.WARNING + "late"));
    ClassReport report = new ClassReport(List.of(), List.of(row), 1);
    assertThat(report.withRemarks()).isZero();
    assertThat(report.lines()).anyMatch(line -> line.contains("late"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"../out.py", "/out.py", "a/../../out.py"})
  void noFileIsWrittenOutsideTheFolder(String name) {
    var submission =
        new Submission(
            FileTree.of(Map.of("p/" + name, new byte[0])),
            "",
            Student.NONE,
            Optional.empty(),
            Submission.Cover.NONE);
    assertThatThrownBy(() -> ProgramFiles.in(submission, "p/")).hasMessageContaining("leads out");
  }
}
