package sandstore.lab.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.AdminState;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;

class ClusterStartupTest {
  private static final AdminState LOCAL = AdminState.getDefaultInstance();

  @Test
  void aFullHomeIsReportedWithWhatToDo() {
    RuntimeException why =
        ClusterStartup.notStarted(
            NodeId.of(1),
            "exit status 2: no space left on the disk: /home/me/.sandstore-lab/node1",
            LOCAL);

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
    assertThat(ClusterStartup.notStarted(NodeId.of(1), cause, LOCAL))
        .isInstanceOfSatisfying(
            UsageException.class, e -> assertThat(e.hint()).contains("wipe node1"));
    for (var mode :
        List.of(LOCAL.toBuilder().setJoined(true), LOCAL.toBuilder().setOwnRaft(true))) {
      assertThat(ClusterStartup.notStarted(NodeId.of(1), cause, mode.build()))
          .isInstanceOfSatisfying(
              UsageException.class,
              e -> assertThat(e.hint()).isNotEmpty().doesNotContain("--survivors"));
    }
  }

  @Test
  void aNodeThatEndsOtherwiseFailed() {
    assertThat(ClusterStartup.notStarted(NodeId.of(2), "ended by signal 9", LOCAL))
        .isInstanceOf(DefiniteFailure.class)
        .hasMessage("node2 did not start: ended by signal 9");
  }
}
