// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import com.google.common.io.MoreFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
          ana/raft.py< ana/rules.py                       | python3 raft.py [raft.py, rules.py]
          ana/Raft.PY ana/lib/wire.py< ana/docs/notes.txt | python3 raft.py [lib/wire.py, raft.py]
          ana/main.py< ana/raft.py                        | python3 main.py [main.py, raft.py]
          ana/raft.py< ana/raft_old.py< ana/test_raft.py< | python3 raft.py [raft.py, raft_old.py, test_raft.py]
          ana/raft.go< ana/rules.go ana/go.mod            | GO111MODULE=auto go run . [go.mod, raft.go, rules.go]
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
    List<String> found = new ArrayList<>();
    ProgramSubmissions submissions = ProgramSubmissions.in(folder);
    var unused =
        submissions.grade(
            "raft",
            4,
            program -> {
              found.add(program.command() + " " + program.files().keySet());
              return new ProgramSubmissions.Grade(List.of(), List.of());
            },
            done -> {});
    assertThat(found)
        .hasSize(submissions.size())
        .containsExactlyInAnyOrderElementsOf(Splitter.on("; ").split(programs));
  }

  @Test
  void aWarningIsReportedAndFailsNoClass() throws Exception {
    Files.writeString(folder.resolve("ana.py"), "");
    var grade =
        new ProgramSubmissions.Grade(
            List.of("election"), List.of(ProgramSubmissions.Grade.WARNING + "late"));
    ClassReport report =
        ProgramSubmissions.in(folder).grade("raft", 1, program -> grade, done -> {});
    assertThat(report.withRemarks()).isZero();
    assertThat(report.lines()).anyMatch(line -> line.contains("late"));
  }

  @Test
  void noFileIsWrittenOutsideTheFolder() {
    assertThatThrownBy(
            () -> new SubmittedProgram("", Map.of("../out.py", "")).writeTo(folder.resolve("in")))
        .hasMessageContaining("leads out");
    assertThat(folder).isEmptyDirectory();
  }
}
