// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LocalNamesTest {
  private final LocalNames names = new LocalNames();
  @TempDir Path folder;

  /** A hard link gives a file a second name on every file system. */
  @Test
  void aFileKeepsItsFirstOwnerUnderEachName() throws IOException {
    Path file = Files.writeString(folder.resolve("first"), "");
    Path alias = Files.createLink(folder.resolve("second"), file);
    names.claim(file, "/first");
    names.claim(alias, "/second");
    assertThat(names.owner(alias)).contains("/first");
  }

  /** A symbolic link gives a folder a second name. */
  @Test
  void aFolderWithAnEqualNameIsRefusedWithAllBelowIt() throws IOException {
    Path upper = folder.resolve("first");
    names.makeFolder(upper, "/A");
    Path lower = Files.createSymbolicLink(folder.resolve("second"), upper);

    assertThatThrownBy(() -> names.makeFolder(lower, "/a")).hasMessageContaining("copy of /A,");
    assertThatThrownBy(() -> names.makeFolder(lower.resolve("sub"), "/a/sub"))
        .hasMessageContaining("copy of /A,");
    assertThatThrownBy(() -> names.requireFree(lower.resolve("file"), "/a/file"))
        .hasMessageContaining("copy of /A,");
    assertThat(upper).isEmptyDirectory();
    names.requireFree(upper.resolve("file"), "/A/file");
    names.requireFree(folder.resolve("ab"), "/ab");
  }

  @Test
  void similarNamesCollideOnlyIfTheFileSystemEquatesThem() throws IOException {
    names.claim(Files.writeString(folder.resolve("A.txt"), "upper"), "/A.txt");
    Path lower = Files.writeString(folder.resolve("a.txt"), "lower");
    assertThat(names.owner(lower).isPresent())
        .isEqualTo(Files.readString(folder.resolve("A.txt")).equals("lower"));
  }
}
