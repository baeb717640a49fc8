package sandstore.lab.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.lab.cluster.state.StoredCluster;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.NodeId;
import sandstore.wire.settings.TopologyKind;

/** A lab without a cluster: its home, and what it refuses. */
class LabTest {
  @TempDir Path home;
  private Lab lab;
  private final List<Reply> replies = new ArrayList<>();

  private LabSettings settings() {
    return new LabSettings(home, Path.of("java"), "", List.of(), home);
  }

  @BeforeEach
  void open() {
    lab = new LocalLab(settings());
  }

  @AfterEach
  void close() {
    lab.close();
  }

  @Test
  void aSecondLabOnOneHomeReportsTheHolder() {
    assertThatThrownBy(() -> new LocalLab(settings()))
        .isInstanceOf(UsageException.class)
        .hasMessage(
            home + " is in use by another lab (process " + ProcessHandle.current().pid() + ")");
    lab.close();
    lab = new LocalLab(settings());
  }

  @Test
  void dataOfAnotherClusterIsNotTouched() throws IOException {
    StoredCluster.fresh(ClusterSpec.withDefaults(TopologyKind.RAFT, 5))
        .write(home.resolve("cluster.properties"));
    String before = Files.readString(home.resolve("cluster.properties"));

    assertThatThrownBy(() ->
            lab.lifecycle()
                .up(ClusterSpec.withDefaults(TopologyKind.RAFT, 3), (done, total, what) -> {}))
        .isInstanceOfSatisfying(
            UsageException.class,
            e ->
                assertThat(e.hint())
                    .isEqualTo(
                        "up raft --nodes 5 --zones 5 --replicas 3 starts it again; or, to discard the cluster with all its files: reset"))
        .hasMessageEndingWith("raft of 5 nodes in 5 zones, 3 replicas");
    assertThat(Files.readString(home.resolve("cluster.properties"))).isEqualTo(before);
  }

  @Test
  void resetRemovesTheDataAndNothingElse() throws Exception {
    ClusterSpec spec = ClusterSpec.withDefaults(TopologyKind.RAFT, 3);
    StoredCluster.fresh(spec).write(home.resolve("cluster.properties"));
    lab.lifecycle().home().nodes().requireUsable(NodeId.of(1));
    Files.createDirectories(home.resolve("node1/chunks"));
    Files.writeString(home.resolve("node1/chunks/a"), "bytes");
    Files.createFile(home.resolve("node1.born"));
    Files.writeString(home.resolve("history"), "mine");

    assertThat(lab.lifecycle().stored()).contains(spec);
    assertThat(lab.lifecycle().reset()).contains(spec);

    assertThat(lab.lifecycle().stored()).isEmpty();
    assertThat(home.resolve("node1")).doesNotExist();
    assertThat(home.resolve("history")).exists();
    assertThat(lab.lifecycle().reset()).isEmpty();
  }

  @Test
  void aClusterThatDoesNotStartLeavesNothing() {
    assertThatThrownBy(() ->
            lab.lifecycle()
                .up(ClusterSpec.withDefaults(TopologyKind.BASIC, 0), (done, total, what) -> {}))
        .hasMessageContaining("node1 did not start: exit status");
    assertThat(lab.cluster()).isEmpty();
    assertThat(home.resolve("cluster.properties")).doesNotExist();
    assertThat(home.resolve("node1")).doesNotExist();
    assertThat(home.resolve(".sandstore/pids")).isEmptyFile();
  }

  @Test
  void mistypedLinesEndInOneLineAndAHint() {
    CommandResult ending = lab.run("# nothing\n frobnicate now", replies::add);
    assertThat(ending.status()).isEqualTo(2);
    assertThat(ending.message()).isEqualTo("there is no command frobnicate");
    assertThat(ending.hint()).isEqualTo("help all lists the commands");
    assertThat(lab.run("cls", replies::add).hint()).isEqualTo("did you mean clear?");
    assertThat(lab.run("put 'a", replies::add).status()).isEqualTo(2);
    assertThat(lab.run("", replies::add)).isEqualTo(CommandResult.OK);
    assertThat(replies).isEmpty();
  }
}
