// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.wire.file.HomeFile;

final class EditableFileTest {
  private static final HomeFile NAME = new HomeFile("work.txt");
  private static final EditableFile FILE =
      new EditableFile(NAME, lines -> lines.contains("# work"), LabHome::replace);

  @TempDir private Path home;

  private Path edit(String text) throws IOException {
    return Files.writeString(home.resolve("work.txt"), text);
  }

  @Test
  void aRemovedLineIsForgottenAndTheFileKeepsItsName() throws IOException {
    FILE.write(home, List.of("a", "b"));
    Path file = edit("b\n");
    assertThat(FILE.read(home)).containsExactly("b");
    FILE.write(home, List.of("b", "c"));
    assertThat(file).hasContent("b\nc");
    assertThat(home.resolve(".sandstore/own").toFile().list()).hasSize(1);
  }

  @Test
  void anEditedFileIsReadButNeverReplaced() throws IOException {
    FILE.write(home, List.of("a", "b"));
    Path file = edit("# why\na\nb\n");
    assertThat(FILE.read(home)).containsExactly("# why", "a", "b");
    FILE.write(home, List.of("a", "b", "c"));
    assertThat(file).hasContent("# why\na\nb");
    assertThat(FILE.read(home)).containsExactly("a", "b", "c");

    Files.writeString(file, "# why\r\nb\r\nd\r\n", StandardCharsets.UTF_16);
    assertThat(FILE.read(home)).containsExactly("b", "c", "d");
    FILE.write(home, List.of("c"));
    assertThat(FILE.read(home)).as("an edit is merged once").containsExactly("c");

    Files.delete(file);
    FILE.write(home, FILE.read(home));
    assertThat(file).hasContent("c");
  }

  @Test
  void aFileFromElsewhereIsReadOnlyIfItIsWorthIt() throws IOException {
    edit("a\n");
    assertThat(FILE.read(home)).isEmpty();
    Path file = edit("# work\na\n");
    assertThat(FILE.read(home)).contains("a");
    for (String next : List.of("b", "c")) {
      FILE.write(home, List.of("# work", "a", next));
      assertThat(file).hasContent("# work\na");
    }
  }

  @Test
  void aCrashBeforeOrAfterTheRenameLeavesTheFileTheLabs() throws IOException {
    FILE.write(home, List.of("a"));
    OwnFiles own = new OwnFiles(home);
    for (boolean renamed : List.of(false, true)) {
      OwnFiles.Replacement crashing =
          (file, bytes) -> {
            if (renamed) {
              LabHome.replace(file, bytes);
            }
            throw new IOException("killed");
          };
      assertThatThrownBy(() -> own.write(NAME, new byte[] {'b'}, crashing)).hasMessage("killed");
      assertThat(own.isOwn("work.txt")).isTrue();
    }
  }
}
