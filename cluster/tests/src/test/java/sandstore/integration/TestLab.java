package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.awaitility.Awaitility;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.Health;

/** A lab as a person has it, without the terminal: lines in, replies out, real nodes. */
final class TestLab implements AutoCloseable {

  private final Path home;
  private final Lab lab;
  private final List<Reply> replies = Collections.synchronizedList(new ArrayList<>());

  TestLab(Path home) {
    this(TestNodes.settings(home));
  }

  private TestLab(LabSettings settings) {
    this.home = settings.workingFolder();
    this.lab = new LocalLab(settings);
  }

  /** For a test that never loses its leader; see {@link TestNodes#withoutElections}. */
  static TestLab withoutElections(Path home) {
    return new TestLab(TestNodes.withoutElections(home));
  }

  Lab lab() {
    return lab;
  }

  Cluster cluster() {
    return lab.cluster().orElseThrow();
  }

  ClusterView view() {
    return lab.view();
  }

  /** The name of the node that leads, which is waited for. */
  String leader() throws InterruptedException {
    assertThat(cluster().await(v -> v.leader().isPresent(), Duration.ofSeconds(30))).isTrue();
    return view().leader().orElseThrow().id().name();
  }

  /** Waits until each running node knows that all other running nodes are alive. */
  void awaitHeartbeats() throws InterruptedException {
    assertThat(cluster().await(TestLab::allHaveHeardAll, Duration.ofSeconds(30))).isTrue();
  }

  /**
   * Waits until no background work can change a count: all running nodes have heard each other and
   * applied the leader's whole log, and repair is idle. Call it before a test reads counts.
   */
  ClusterView awaitQuiet() {
    Awaitility.await("the cluster is quiet")
        .until(() -> {
          cluster().settle();
          return isQuiet(view());
        });
    return view();
  }

  private static boolean isQuiet(ClusterView view) {
    long last = view.leader().map(NodeView::lastIndex).orElse(Long.MAX_VALUE);
    return allHaveHeardAll(view)
        && view.running().stream().allMatch(node -> node.appliedIndex() >= last)
        && view.underReplicated().orElse(0) == 0
        && view.repairState().underWay().isEmpty();
  }

  private static boolean allHaveHeardAll(ClusterView view) {
    return view.running().stream()
        .allMatch(by -> view.running().stream().allMatch(of -> heard(by, of)));
  }

  private static boolean heard(NodeView by, NodeView of) {
    return by.id().equals(of.id()) || by.health().get(of.id()) == Health.ALIVE;
  }

  /** Runs the line, which must succeed. */
  void ok(String line) {
    CommandResult ending = run(line);
    assertThat(ending.status())
        .as(() -> line + ": " + ending.message() + "\n" + statusAndEvents())
        .isZero();
  }

  /** A failure in CI leaves only its message, so the message must show what the cluster did. */
  private String statusAndEvents() {
    List<String> lines = new ArrayList<>();
    for (String command : List.of("status", "events --limit 25")) {
      var _ =
          lab.run(
              command,
              reply -> {
                if (reply instanceof Reply.Result result) {
                  lines.addAll(result.text());
                }
              });
    }
    return Style.strip(String.join("\n", lines));
  }

  CommandResult run(String line) {
    return lab.run(line, replies::add);
  }

  /** The last result of this kind. */
  Reply.Result result(String kind) {
    synchronized (replies) {
      for (int i = replies.size() - 1; i >= 0; i--) {
        if (replies.get(i) instanceof Reply.Result r && r.kind().equals(kind)) {
          return r;
        }
      }
    }
    throw new AssertionError("no result of kind " + kind + " in " + replies);
  }

  /** A file of real, hardly compressible bytes: the JDK's own library, as often as needed. */
  Path bigFile(String name, long bytes) throws IOException {
    Path file = home.resolve(name);
    ByteSource library =
        MoreFiles.asByteSource(Path.of(System.getProperty("java.home"), "lib", "modules"));
    try (OutputStream out = Files.newOutputStream(file)) {
      long left = bytes;
      while (left > 0) {
        left -= library.slice(0, left).copyTo(out);
      }
    }
    return file;
  }

  Path path(String name) {
    return home.resolve(name);
  }

  @Override
  public void close() {
    lab.close();
  }
}
