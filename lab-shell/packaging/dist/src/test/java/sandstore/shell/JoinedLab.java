// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.cluster.joined.JoinedCluster;
import sandstore.lab.consent.ConsentStore;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.wire.standalone.ClusterFile;

/** A lab in this process, and the nodes on loopback that it joins. */
abstract class JoinedLab {
  static final Duration BOUND = Duration.ofMinutes(2);

  static final String JOIN = "join 'the class/" + LoopbackNodes.FOR_LABS + "' --run-programs";

  private static Path launcher;

  @TempDir Path scratch;
  LoopbackNodes nodes;
  Lab lab;

  @BeforeAll
  static void packageLab() throws IOException, InterruptedException {
    launcher = LoopbackNodes.sharedLab();
  }

  @BeforeEach
  void openLab() {
    nodes = new LoopbackNodes(launcher, scratch.resolve("the class"));
    lab =
        new LocalLab(
            new LabSettings(scratch.resolve("home"), Path.of("java"), "", List.of(), scratch));
  }

  @AfterEach
  void closeAll() {
    lab.close();
    nodes.close();
  }

  String ok(String line) {
    List<String> text = new CopyOnWriteArrayList<>();
    CommandResult result =
        lab.run(
            line,
            reply -> {
              if (reply instanceof Reply.Result shown) {
                shown.text().forEach(each -> text.add(Style.strip(each) + "\n"));
              }
            });
    String output = String.join("", text);
    assertThat(result.status()).as("%s: %s%n%s", line, result.message(), output).isZero();
    return output;
  }

  String refused(String line) {
    CommandResult result = lab.run(line, reply -> {});
    assertThat(result.status()).as("%s: %s", line, result.message()).isEqualTo(2);
    return result.message();
  }

  void awaitText(String line, String pattern) {
    await()
        .atMost(BOUND)
        .pollInterval(Duration.ofMillis(300))
        .untilAsserted(() -> assertThat(ok(line)).containsPattern(pattern));
  }

  void awaitOk(String line) {
    await().atMost(BOUND).pollInterval(Duration.ofMillis(300)).untilAsserted(() -> ok(line));
  }

  JoinedCluster joined() {
    return lab.lifecycle().joined().orElseThrow();
  }

  void awaitReady(int count) {
    await()
        .atMost(BOUND)
        .until(() -> joined().ready().size() == count && lab.view().leader().isPresent());
  }

  List<Process> found(int count) throws IOException {
    List<Process> loops = new ArrayList<>();
    for (int number = 1; number <= count; number++) {
      loops.add(nodes.startNode(number));
    }
    for (int number = 1; number <= count; number++) {
      String name = "node" + number;
      await()
          .atMost(BOUND)
          .untilAsserted(() -> assertThat(nodes.output(name)).contains("waits for init"));
    }
    // The lab's user has deployed the cluster, so she may change its lines while she is joined.
    new ConsentStore(lab.home())
        .addOwn(ClusterFile.read(nodes.folder.resolve(LoopbackNodes.FOR_LABS)));
    assertThat(ok(JOIN)).contains("init creates the cluster");
    assertThat(ok("init")).contains("founded raft of " + count);
    return loops;
  }
}
