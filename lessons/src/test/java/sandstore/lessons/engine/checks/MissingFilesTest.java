// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import sandstore.proto.Event;
import sandstore.proto.FileRemoved;
import sandstore.proto.FileRenamed;

final class MissingFilesTest {
  private final MissingFiles files = new MissingFiles();

  private void move(long index, String from, String to) {
    files.observe(
        Event.newBuilder()
            .setFileRenamed(FileRenamed.newBuilder().setIndex(index).setFrom(from).setTo(to))
            .build());
  }

  private Optional<String> remedy(String line) {
    return files.obstacle(line, List.of(line)).map(Obstacle::remedy);
  }

  @Test
  void aMovedFileComesBack() {
    move(5, "/d/a", "/b");
    move(6, "/b", "/c");
    assertThat(remedy("cp /d/a /b")).contains("mv /c /d/a");
    move(7, "/c", "/d/a");
    move(5, "/d/a", "/b"); // a late follower
    assertThat(remedy("cp /d/a /b")).isEmpty();
  }

  @Test
  void aRemovedFolderIsADeadEndUnlessTheTaskRemovesIt() {
    files.observe(
        Event.newBuilder()
            .setFileRemoved(FileRemoved.newBuilder().setIndex(5).setPath("/d"))
            .build());
    assertThat(remedy("corrupt node2 /d/a")).contains("retry");
    assertThat(remedy("cat /door")).isEmpty();
    assertThat(files.obstacle("cat /d/a", List.of("rm -r /d", "cat /d/a"))).isEmpty();
  }
}
