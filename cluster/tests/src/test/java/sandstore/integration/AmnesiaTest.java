package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.event.LabEvent;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.view.NodeView.Process;
import sandstore.wire.NodeId;

/**
 * Damaged metadata: a folder that is older than what its node has promised, or empty, does not come
 * back.
 */
@Tag("slow")
final class AmnesiaTest {
  private static final Duration BOUND = Duration.ofSeconds(30);
  private static final NodeId VICTIM = NodeId.of(3);

  @TempDir Path folder;

  @Test
  void aFolderPutBackFromYesterdayIsRefused() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft; transfer node1; put --text yesterday /yesterday");
      awaitRegistered(lab, 1);
      lab.ok("stop node3");
      Path live = lab.lab().home().resolve("node3");
      Path copy = folder.resolve("copy");
      copyAll(live, copy);
      lab.ok("start node3");
      awaitRegistered(lab, 2);
      lab.ok("put --text today /today; stop node3");
      deleteAll(live);
      copyAll(copy, live);
      lab.run("start node3"); // fails if the node refuses its folder before start returns
      assertThat(lab.cluster().await(v -> refused(v.nodes().get(VICTIM).process()), BOUND))
          .isTrue();
      assertThat(lab.view().nodes().get(VICTIM).quarantined().toString())
          .contains("older than its peers remember");
      lab.ok("put --text without /without; get /today TODAY");

      if (lab.view().nodes().get(VICTIM).process() != Process.EXITED) {
        lab.ok("stop node3");
      }
      lab.ok("wipe node3; start node3");
      lab.ok("expect voters.size() == 3 && nodes.filter(n, n.alive).size() == 3");
    }
  }

  @Test
  void anEmptyFolderIsRefused() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft; transfer node1; kill node3");
      deleteAll(lab.lab().home().resolve("node3"));
      CommandResult refused = lab.run("start node3");
      assertThat(refused.status()).as(refused.message()).isEqualTo(2);
      assertThat(refused.message()).contains("has lost its folder's identity");
      lab.ok("wipe node3; start node3; expect voters.size() == 3");
    }
  }

  /** The node ends at its start, or a moment later if the answers of its peers are late. */
  private static boolean refused(Process process) {
    return process == Process.QUARANTINED || process == Process.EXITED;
  }

  /** The log says that this start of the victim takes part. */
  private static void awaitRegistered(TestLab lab, long incarnation) throws InterruptedException {
    assertThat(
            lab.cluster()
                .await(
                    v -> registered(lab.cluster().events().after(0, 10_000), incarnation), BOUND))
        .isTrue();
  }

  private static boolean registered(List<LabEvent> events, long incarnation) {
    return events.stream()
        .map(e -> e.event().getMemberRegistered())
        .anyMatch(e -> e.getNode().equals(VICTIM.name()) && e.getIncarnation() == incarnation);
  }

  private static void copyAll(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path p : files.toList()) {
        Files.copy(
            p, to.resolve(from.relativize(p).toString()), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  private static void deleteAll(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path p : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(p);
      }
    }
  }
}
