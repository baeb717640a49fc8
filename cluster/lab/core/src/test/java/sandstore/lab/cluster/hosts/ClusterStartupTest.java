package sandstore.lab.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;

class ClusterStartupTest {
  @Test
  void aFullHomeIsReportedWithWhatToDo() {
    RuntimeException why =
        ClusterStartup.notStarted(
            NodeId.of(1),
            "exit status 2: no space left on the disk: /home/me/.sandstore-lab/node1");

    assertThat(why)
        .isInstanceOfSatisfying(
            UsageException.class,
            usageException -> assertThat(usageException.hint()).startsWith("free some space there"))
        .hasMessage(
            "node1 refuses to start:"
                + " no space left on the disk: /home/me/.sandstore-lab/node1");
  }

  @Test
  void aLostFolderIsReportedWithTheWayBack() {
    String cause = "exit status 2: node1 has lost its folder's identity";
    assertThat(ClusterStartup.notStarted(NodeId.of(1), cause))
        .isInstanceOfSatisfying(
            UsageException.class, e -> assertThat(e.hint()).contains("wipe node1"));
  }

  @Test
  void aNodeThatEndsOtherwiseFailed() {
    assertThat(ClusterStartup.notStarted(NodeId.of(2), "ended by signal 9"))
        .isInstanceOf(DefiniteFailure.class)
        .hasMessage("node2 did not start: ended by signal 9");
  }
}
