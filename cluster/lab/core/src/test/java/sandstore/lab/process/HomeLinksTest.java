// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lab.syntax.UsageException;

class HomeLinksTest {
  @TempDir Path scratch;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lab.lock",
        "token",
        "lab.log",
        ".cluster.properties.sandstore-next",
        ".sandstore",
        ".sandstore/history",
        ".sandstore/trials",
        "node1",
        "node1.born",
        "node12/logs/process.err",
        "node1/chunks/a",
        "remote",
        "lesson-work/tiny"
      })
  void aLinkAtAPlaceOfTheLabIsRefusedBeforeAnyWrite(String name) throws Exception {
    Path link = link("home/" + name, scratch.resolve("mine"));
    List<Path> before = tree(scratch);
    assertRefused("home", link + ", which is a symbolic link to " + scratch.resolve("mine"));
    assertThat(tree(scratch)).isEqualTo(before);
  }

  @Test
  void theHomeAndTheUsersOwnFilesMayBeLinks() throws Exception {
    Path mine = Files.writeString(scratch.resolve("mine"), "text");
    for (String name : List.of("notes", "venv/token", "remote/a", ".sandstore/trials/a/token")) {
      link("home/" + name, mine);
    }
    LabHome.open(link("alias", scratch.resolve("home"))).close();
    assertThat(mine).hasContent("text");
  }

  @Test
  void consentHoldsForOneTargetAndSurvivesARenameButNoCopy() throws Exception {
    link("home/node1", Files.createDirectory(scratch.resolve("disk")));
    HomeLinks.acceptAll(scratch.resolve("home"));
    Path home = Files.move(scratch.resolve("home"), scratch.resolve("renamed"));
    LabHome.open(home).close();
    copy(home, "copy");
    assertRefused("copy", "node1");

    Files.delete(home.resolve("node1"));
    link("renamed/node1", scratch.resolve("other"));
    assertRefused("renamed", "node1");
  }

  @Test
  void aLargeFolderOfChunksIsSearchedOnceAndAgainInACopy() throws Exception {
    Path home = scratch.resolve("home");
    Path chunks = Files.createDirectories(home.resolve("node1/chunks"));
    for (int i = 0; i < HomeLinks.LARGE; i++) {
      Files.createFile(chunks.resolve("chunk" + i));
    }
    LabHome.open(home).close();
    assertThat(new HomeFacts(home).has("searched", "node1/chunks")).isTrue();
    copy(home, "copy");
    link("copy/node1/chunks/link", scratch.resolve("mine"));
    assertRefused("copy", "chunks/link");
  }

  private void assertRefused(String home, String cause) {
    assertThatThrownBy(() -> LabHome.open(scratch.resolve(home)))
        .isInstanceOf(UsageException.class)
        .hasMessageContainingAll(cause, "symbolic link", "nothing was changed");
  }

  private Path link(String name, Path target) throws IOException {
    MoreFiles.createParentDirectories(scratch.resolve(name));
    return Files.createSymbolicLink(scratch.resolve(name), target);
  }

  private void copy(Path home, String name) throws IOException {
    for (Path file : tree(home)) {
      Path copy = scratch.resolve(name).resolve(home.relativize(file));
      Files.copy(file, copy, COPY_ATTRIBUTES, NOFOLLOW_LINKS);
    }
  }

  private static List<Path> tree(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.sorted().toList();
    }
  }
}
