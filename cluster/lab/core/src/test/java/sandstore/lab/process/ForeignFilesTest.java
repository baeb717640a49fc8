// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.lab.cluster.state.StoredCluster;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.NodeId;
import sandstore.wire.file.HomeFile;
import sandstore.wire.settings.TopologyKind;

/** A home that also holds files of the user, under the names that the lab uses. */
class ForeignFilesTest {
  private static final NodeId NODE = new NodeId("node1");

  @TempDir Path folder;

  private Path write(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  @Test
  void aResetDeletesTheClusterAndNothingElse() throws Exception {
    List<String> users =
        List.of(
            "trials/2026/results.csv",
            "addresses",
            "door",
            "pids",
            "node1.chunks.csv",
            "node2.chunks/notes.txt",
            "node2.generation-notes.txt",
            "node2.generation1/notes.txt",
            "node3.born",
            "node7/notes.txt",
            "before-recovery/notes.txt",
            "before-recovery/2026/notes.txt");
    for (String name : users) {
      write(name, "mine");
    }
    Path copy = write("node8/node.properties", "node=node1\n");
    write("token", "0".repeat(64));
    List<Path> labs =
        List.of(
            write("cluster.properties", "format=1"),
            write("node1/raft/meta", "x"),
            write("node1.born", ""),
            write("node4/node.properties", "node=node4\n"),
            write("node1.chunks/113b01f46699e7f4-0-0", "x"),
            write("node1.generation1-2/retired", "generation 1"),
            write("before-recovery/unconfirmed", ""),
            write("before-recovery/1/node1/meta", "x"));

    try (LabHome home = LabHome.open(folder)) {
      home.nodes().removeAll();
    }

    assertThat(users).allSatisfy(name -> assertThat(folder.resolve(name)).hasContent("mine"));
    assertThat(copy).exists();
    assertThat(labs).noneMatch(Files::exists);
    assertThat(folder.resolve("node4.born")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"node1", "node1/notes.txt", "node1.born", "node1.chunks/notes.txt"})
  void aNodeDoesNotUseAFileOfTheUser(String name) throws Exception {
    write(name, "mine");
    try (LabHome home = LabHome.open(folder)) {
      assertThatThrownBy(() -> home.nodes().requireUsable(NODE))
          .isInstanceOf(UsageException.class)
          .hasMessageContaining("did not make that file");
    }
  }

  @Test
  void aResetDeletesNothingInAFolderThatHadNoCluster() throws Exception {
    List<Path> lookalikes =
        List.of(
            write("node1/node.properties", "node=node1\n"),
            write("node2.chunks/2026-03-01.txt", "mine"),
            write("node3.generation1/retired", "mine"),
            write("node4/notes.txt", "mine"),
            write("node4.born", ""),
            write("before-recovery/1/node1/notes.txt", "mine"));

    try (LabHome home = LabHome.open(folder)) {
      home.nodes().removeAll();
      assertThatThrownBy(() -> home.nodes().requireUsable(NODE)).isInstanceOf(UsageException.class);
    }

    assertThat(lookalikes).allMatch(Files::exists);
  }

  @ParameterizedTest
  @ValueSource(strings = {"mine", "4711"})
  void aForeignLockFileIsNotReplaced(String text) throws IOException {
    Path file = write("lab.lock", text);
    assertThatThrownBy(() -> LabHome.open(folder)).isInstanceOf(UsageException.class);
    assertThat(file).hasContent(text);
    assertThat(folder.resolve(HomeFile.PRIVATE_FOLDER)).doesNotExist();
  }

  @Test
  void theLogOfAKilledLabIsReplacedUntilTheUserEditsIt() throws IOException {
    Path log = folder.resolve("lab.log");
    try (var killed = new HomeLog(folder)) {
      killed.write("first\n".getBytes(UTF_8));
      try (var next = new HomeLog(folder)) {
        next.write("second\n".getBytes(UTF_8));
        assertThat(log).hasContent("second");
        write("lab.log", "second\nmy note\n");
        next.write("third\n".getBytes(UTF_8));
      }
    }
    assertThat(HomeLog.FILE.in(folder)).hasContent("third");

    new HomeLog(folder).close();
    assertThat(log).hasContent("second\nmy note");

    Files.delete(log);
    new HomeLog(folder).close();
    assertThat(HomeLog.FILE.in(folder)).isEqualTo(log);
  }

  @Test
  void aFolderWithAFileOfTheUserIsNotReplaced() throws IOException {
    OwnFiles own = new OwnFiles(folder);
    HomeFile pass = new HomeFile("work/01");
    for (String text : List.of("first", "second")) {
      own.writeFolder(pass, write("draft/1.rec", text).resolveSibling(""));
      assertThat(folder.resolve("work/01/1.rec")).hasContent(text);
    }
    Path notes = write("work/01/notes.txt", "mine");

    own.writeFolder(pass, write("draft/1.rec", "third").resolveSibling(""));

    assertThat(notes).hasContent("mine");
    assertThat(pass.in(folder).resolve("1.rec")).hasContent("third");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyAReleasedHomeAdoptsFilesAndOnlyUneditedOnes(boolean released) throws Exception {
    if (released) {
      write("lab.lock", "4711");
    }
    write("lab.log", "2026-03-01 13:05:09.042 INFO  [main] Cluster: up\n");
    write("practice.txt", "read\n");
    write("drill.txt", "# mine\nolder-log 3 of 4\n");
    Path addresses =
        write(
            "addresses",
            """
            #where the nodes of this lab listen now
            #Sun Mar 01 13:05:09 UTC 2026
            pid=4711
            """);

    LabHome.open(folder).close();
    write("plain-lessons", "");
    LabHome.open(folder).close();

    OwnFiles own = new OwnFiles(folder);
    assertThat(own.isOwn("lab.log")).isEqualTo(released);
    assertThat(own.isOwn("practice.txt")).isEqualTo(released);
    assertThat(Files.exists(addresses)).isEqualTo(!released);
    assertThat(own.isOwn("drill.txt")).isFalse();
    assertThat(own.isOwn("plain-lessons")).as("a home is upgraded once").isFalse();
  }

  @Test
  void commentsInTheClusterFileAreKept() throws Exception {
    StoredCluster stored = StoredCluster.fresh(ClusterSpec.withDefaults(TopologyKind.RAFT, 3));
    try (LabHome home = LabHome.open(folder)) {
      stored.write(home.clusterFile());
      String edited = Files.readString(home.clusterFile()) + "# for my thesis\n";
      write("cluster.properties", edited);
      stored.write(home.clusterFile());
      assertThat(home.clusterFile()).hasContent(edited);
      stored.forOwnRaft().write(home.clusterFile());
      home.nodes().removeAll();
      assertThat(folder.resolve("cluster.properties.edited")).hasContent(edited);
      assertThat(folder.resolve("cluster.properties.edited-2")).doesNotExist();
    }
  }

  @Test
  void theTypedLinesOfAReleasedHomeAreKept() throws Exception {
    write("token", "0".repeat(64));
    Path earlier = write("history", "up raft\n");
    LabHome.open(folder).close();
    assertThat(LabHome.historyFile(folder)).hasContent("up raft");
    assertThat(earlier).hasContent("up raft");
  }
}
