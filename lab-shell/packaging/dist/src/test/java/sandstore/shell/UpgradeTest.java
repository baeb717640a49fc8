// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import sandstore.OnProcesses;
import sandstore.lab.view.NodeView;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.settings.NodeSettings;

/**
 * Nodes of a release and of this build run side by side, and are upgraded one by one. {@code
 * -Dreleased.commit} chooses the release; the default is the last one.
 */
@Tag("prove")
@Isolated
@OnProcesses
final class UpgradeTest extends JoinedLab {
  private static final String RELEASE = System.getProperty("released.commit", "d3c3d761");
  private static final int RELEASED_FORMAT = 7;

  /** Each mix of versions must answer so many operations. */
  private static final int OPERATIONS = 500;

  /** Enough for the leader to repair in batches. */
  private static final int SMALL_CHUNKS = 200;

  private static final Pattern ANSWERED = Pattern.compile("([0-9]+) operations answered");

  private final List<Process> loops = new ArrayList<>();

  @Test
  void noOperationIsLostAndTheFormatRisesWithTheLastNode() throws Exception {
    LoopbackNodes current = nodes;
    try (current;
        LoopbackNodes released = new LoopbackNodes(ReleasedLab.launcher(RELEASE), current.folder)) {
      nodes = released;
      released.deploy(3);
      loops.addAll(found(3));
      Files.writeString(Files.createDirectory(scratch.resolve("small")).resolve("file"), "inline");
      ok("mkdir /declined; policy /declined --copies 2");
      ok("workload start registers --rate 40; workload start names --rate 20");
      ok("workload start overwrites --rate 5");
      serve("3 old nodes", 1, RELEASED_FORMAT);

      restart(3, current);
      serve("old leader, 1 new node", 1, RELEASED_FORMAT);
      serve("new leader, 2 old nodes", 3, RELEASED_FORMAT);
      restart(2, released);
      serve("new leader, an old node has caught up", 3, RELEASED_FORMAT);

      restart(2, current);
      serve("new leader, 1 old node", 2, RELEASED_FORMAT);
      serve("old leader, 2 new nodes", 1, RELEASED_FORMAT);

      restart(1, current);
      await().atMost(BOUND).untilAsserted(() -> assertFormat(NodeSettings.NEWEST_FORMAT));
      serve("3 new nodes", 1, NodeSettings.NEWEST_FORMAT);
      boolean sameFormat = RELEASED_FORMAT == NodeSettings.NEWEST_FORMAT;
      if (sameFormat) {
        restart(3, released);
        serve("a downgraded leader, 2 new nodes", 3, RELEASED_FORMAT);
      }

      System.out.print(ok("workload stop"));
      String verdict = ok("check");
      assertThat(verdict).contains("linearizable");
      System.out.print(verdict + ok("invariants judge"));

      if (!sameFormat) {
        stop(3);
        LoopbackNodes.Result refusal = released.run("node", folder(3).toString());
        assertThat(refusal.status()).isNotZero();
        assertThat(refusal.output()).contains("has format " + NodeSettings.NEWEST_FORMAT);
      }
    }
  }

  @Test
  void manySmallChunksAreRepairedFromAndToAnOldNode() throws Exception {
    byte[] content = new byte[SMALL_CHUNKS * ChunkRefs.SMALL_BYTES];
    new Random(1).nextBytes(content);
    Files.write(scratch.resolve("file"), content);
    try (LoopbackNodes released = new LoopbackNodes(ReleasedLab.launcher(RELEASE), nodes.folder);
        LoopbackNodes current = nodes) {
      nodes = released;
      released.deploy(4);
      loops.addAll(found(4));
      for (int number : List.of(2, 3)) {
        stop(number);
        start(number, current);
      }
      makeLeader(2);
      awaitOk("expect nodes.all(n, n.id == leader || health[leader][n.id] == 'alive')");
      ok("put file /f --chunk-size 64KiB; repair --grace 1h");
      stop(4);
      ok("wait underReplicated >= 100 within 120s; repair --grace 1ms");

      ok("wait underReplicated == 0 within 120s");
      for (int number = 1; number <= 3; number++) {
        ok("get /f copy" + number + " --from node" + number);
        assertThat(scratch.resolve("copy" + number)).hasBinaryContent(content);
      }
    }
  }

  /** Lets this node lead while the workloads go on. */
  private void serve(String mix, int leader, int format) throws IOException {
    makeLeader(leader);
    awaitOperations(OPERATIONS);
    ok("put -r small /; put -r small /declined"); // an inline put, and one that the leader declines
    assertFormat(format);
    System.out.printf("upgrade: %s: format %d, %d operations so far%n", mix, format, answered());
  }

  private void makeLeader(int leader) {
    NodeId node = NodeId.of(leader);
    await()
        .atMost(BOUND)
        .untilAsserted(() -> {
          if (lab.view().leader().map(NodeView::id).filter(node::equals).isEmpty()) {
            ok("transfer " + node);
          }
          assertThat(lab.view().leader().map(NodeView::id)).contains(node);
        });
  }

  /** The node misses some operations, so it must catch up. */
  private void restart(int number, LoopbackNodes build) throws IOException, InterruptedException {
    stop(number);
    awaitOperations(OPERATIONS / 2);
    start(number, build);
  }

  private void start(int number, LoopbackNodes build) throws IOException {
    loops.set(number - 1, build.startNode(number));
    await().atMost(BOUND).until(() -> build.verb(number, "ready").status() == 0);
    awaitReady(loops.size());
  }

  private void stop(int number) throws InterruptedException {
    loops.get(number - 1).destroy();
    assertThat(loops.get(number - 1).waitFor()).isZero();
  }

  private void awaitOperations(int count) {
    long before = answered();
    await().atMost(BOUND).until(() -> answered() >= before + count);
  }

  private long answered() {
    return ANSWERED
        .matcher(ok("workload status"))
        .results()
        .mapToLong(match -> Long.parseLong(match.group(1)))
        .sum();
  }

  private void assertFormat(int format) throws IOException {
    for (int number = 1; number <= 3; number++) {
      assertThat(Files.readAllLines(folder(number).resolve("data/member")))
          .as("node%d", number)
          .contains("format = " + format);
    }
  }

  private Path folder(int number) {
    return nodes.folder.resolve("node" + number);
  }
}
