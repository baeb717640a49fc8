package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.wire.NodeId;

/** A folder from a backup forms a majority with a node that was down. Then the third returns. */
@Tag("slow")
final class TwoHistoriesTest {
  private static final String LEADS = "wait leader != '' within 60s; ";
  private static final String STOPS = "wait node('node1').process == 'quarantined' within 60s";

  @TempDir Path folder;

  @Test
  void theMinorityStopsWithItsDataAndStaysStopped() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      Path home = lab.lab().home();
      lab.ok(
          "up raft; put --text zero /sunday; wait nodes.all(n, n.files == 1) within 60s; stop all");
      FolderCopies.copy(home.resolve("node2"), folder.resolve("backup"));
      lab.ok("start node1 node2; " + LEADS + "put --text one /monday");
      lab.ok("wait node('node1').files == 2 within 60s; stop node1 node2");
      List<Path> chunks = files(home.resolve("node1/chunks"));
      FolderCopies.restore(folder.resolve("backup"), home.resolve("node2"));
      lab.ok("start node2 node3; " + LEADS + "put --text two /tuesday");
      // Now the leader has no entry left that shows the difference.
      lab.ok("snapshot node2; snapshot node3; mkdir /later; snapshot node2; snapshot node3");

      lab.run("start node1"); // fails if the node stops before start returns
      lab.ok(STOPS);
      assertThat(lab.view().nodes().get(NodeId.of(1)).quarantined().toString())
          .contains("has another history");
      lab.ok("status");
      assertThat(String.join("\n", lab.result("status").text()))
          .contains("is quarantined", "stop node1; wipe node1; start node1");
      lab.ok("cat /tuesday; expect node('node2').alive && node('node3').alive");
      assertThat(files(home.resolve("node1/chunks"))).containsAll(chunks);
      assertThat(home.resolve("node1/raft/snapshots")).isEmptyDirectory();

      lab.ok("stop all");
      lab.run("start node1");
      lab.ok(STOPS);

      lab.ok("start node2 node3; " + LEADS + "stop node1; wipe node1; start node1");
      lab.ok("wait voters.size() == 3 && node('node1').files == 2 within 60s");
      refuseOlderFolder(lab, folder.resolve("backup"));
    }
  }

  /** Only node3 remembers, and it starts after the older folder. */
  private static void refuseOlderFolder(TestLab lab, Path backup) throws IOException {
    lab.ok("stop all");
    FolderCopies.restore(backup, lab.lab().home().resolve("node2"));
    lab.run("start node2; start node3");
    // It halts if a heartbeat of node3 comes before the election.
    lab.ok("wait node('node2').process in ['quarantined', 'exited'] within 60s; stop node3");
    lab.run("stop node2");
    lab.run("start node2");
    lab.ok("wait node('node2').process == 'quarantined' within 60s");
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }
}
