// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import sandstore.OnProcesses;
import sandstore.wire.standalone.ClusterFile;

/** The folder of a node without a lab is copied, and then emptied. */
@Tag("slow")
@Isolated
@OnProcesses
final class NodeFolderTest extends JoinedLab {
  @Test
  void aCopyLeavesTheOriginalAloneAndAnEmptiedClusterIsNotFoundedAgain() throws Exception {
    ClusterFile file = nodes.deploy(1);
    Process loop = found(1).get(0);
    nodes.deploy(2);
    String original = nodes.verb(1, "status").output();
    Path copy = nodes.folder.resolve("node2");
    assertThat(
            new ProcessBuilder(
                    "cp", "-Rp", nodes.folder.resolve("node1").toString(), copy.toString())
                .start()
                .waitFor())
        .isZero();

    assertThat(nodes.verb(2, "status").output()).startsWith("state=exited");
    assertThat(nodes.verb(2, "ready").status()).isEqualTo(1);
    assertThat(nodes.verb(2, "start").output()).contains("belongs to node1");
    for (String verb : List.of("pause", "resume", "kill", "stop", "quit", "retire", "wipe")) {
      nodes.verb(2, verb);
      assertThat(nodes.verb(1, "status").output()).as(verb).isEqualTo(original);
    }
    assertThat(loop.isAlive()).isTrue();

    ok("kill node1; wipe node1; start node1");
    assertThat(refused("init")).contains("no node that answers has its data");

    // The node knows it too, for a lab that has only the cluster file and the keys.
    Files.delete(nodes.folder.resolve("founded-" + file.cluster()));
    awaitText("status", "node1 starting its folder is empty; it waits for a leader");
    assertThat(refused("init")).contains("no node that answers has its data");
  }
}
