// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.ownraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.OnProcesses;
import sandstore.TestNodes;
import sandstore.lab.LabSettings;

/** A learner's program and its home of format 8, both from the release 1037146e, still work. */
@Tag("slow")
@OnProcesses
class ReleasedRaftTest {
  private static final Path RELEASED = Path.of("src/test/resources/released/1037146e");

  @TempDir Path folder;

  @Test
  void theProgramServesItsHomeAndPassesAllStages() throws Exception {
    LabSettings settings = TestNodes.settings(folder);
    unpackHome(settings.home());
    Files.copy(RELEASED.resolve("raft.py"), folder.resolve("raft.py"));
    try (ExerciseLab lab = new ExerciseLab(folder, settings)) {
      Files.readAllLines(RELEASED.resolve("format8.lab")).forEach(line -> lab.run(0, line));
      for (String name : List.of("f8-n", "f8-own")) {
        assertThat(Files.readAllLines(RELEASED.resolve("files.sha256")))
            .contains(
                Hashing.sha256().hashBytes(Files.readAllBytes(folder.resolve(name))) + "  " + name);
      }
      lab.run(0, "exercise run raft --steps 1000 --rules 'python3 raft.py'");
    }
  }

  private static void unpackHome(Path home) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(RELEASED.resolve("format8.zip"));
        Stream<Path> entries = Files.walk(zip.getPath("/"))) {
      for (Path entry : entries.toList()) {
        Path to = home.resolve(entry.toString().substring(1));
        if (Files.isDirectory(entry)) {
          Files.createDirectories(to);
        } else {
          Files.copy(entry, to);
        }
      }
    }
  }
}
