// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.ownraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.TestNodes;

/** The Go skeleton, empty and completed by a second file. */
@Tag("prove")
class GoSkeletonTest {
  @Test
  void theCompletedSkeletonPassesAndIsGraded(@TempDir Path folder, @TempDir Path submissions)
      throws Exception {
    Path ana = Files.createDirectory(submissions.resolve("ana"));
    ExerciseLab.copyProgram("rules.go", ana);
    try (ExerciseLab lab = new ExerciseLab(folder, TestNodes.settings(folder))) {
      lab.run(0, "exercise start raft --language go");
      assertThat(lab.run(1, "exercise run")).contains("no node became leader");

      String rest =
          Files.readString(folder.resolve("raft.go")).replaceAll("func .*\\n\\t// TODO.*\\n}", "");
      Files.writeString(folder.resolve("raft.go"), rest);
      ExerciseLab.copyProgram("rules.go", folder);
      assertThat(lab.run(0, "exercise run")).contains("restart: passed").doesNotContain("warning");

      Files.writeString(ana.resolve("raft.go"), rest);
      assertThat(lab.run(0, "exercise grade " + submissions + " --run-programs --steps 100"))
          .containsPattern("ana .*4 of 4");
    }
  }
}
