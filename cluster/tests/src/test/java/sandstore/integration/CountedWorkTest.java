// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Sets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.ChangingFiles;
import sandstore.lab.reply.Style;
import sandstore.wire.chunk.ChunkKey;

/** Each count of moves, copies and deletions agrees with the chunk files on the disks. */
@Tag("slow")
final class CountedWorkTest {
  private static final int CHUNK = 64 << 10;

  @TempDir Path folder;

  /** A chunk file on the disk of a node. */
  private record Replica(String node, String chunk) {}

  private Set<Replica> onDisks() {
    return ChangingFiles.walk(folder)
        .filter(file -> file.resolveSibling("").endsWith("chunks"))
        .filter(file -> ChunkKey.isName(name(file, 0)))
        .map(file -> new Replica(name(file, 2), name(file, 0)))
        .collect(Collectors.toSet());
  }

  private static String name(Path file, int levelsUp) {
    return file.getName(file.getNameCount() - 1 - levelsUp).toString();
  }

  private long filesOn(String node) {
    return onDisks().stream().filter(replica -> replica.node().equals(node)).count();
  }

  private static long count(TestLab lab, String kind, String field) {
    return ((Number) Objects.requireNonNull(lab.result(kind).fields().get(field))).longValue();
  }

  private static String text(TestLab lab, String kind) {
    return Style.strip(String.join("\n", lab.result(kind).text()));
  }

  @Test
  void rebalanceFillsNewNodesAndCountsTheFilesThatMoved() throws IOException {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.bigFile("big", 20L * CHUNK);
      lab.ok(
          "up raft --nodes 5 --replicas 2 --chunk-size 64KiB; drain node3; drain node4; drain node5");
      lab.awaitQuiet();
      lab.ok("put big /big; drain node3 --off; drain node4 --off; drain node5 --off");
      lab.awaitQuiet();
      Set<Replica> before = onDisks();
      assertThat(before).hasSize(40);

      lab.ok("rebalance now");

      // 24 moves of 20 chunks need a second round.
      assertThat(text(lab, "rebalance"))
          .isEqualTo(
              "24 copies (1.5 MiB) moved\neach node that accepts chunks is within 5 % of the mean");
      assertThat(Sets.difference(onDisks(), before)).hasSize(24);
      await().until(() -> Sets.difference(before, onDisks()).size() == 24);
      assertThat(List.of("node1", "node2", "node3", "node4", "node5"))
          .allMatch(node -> filesOn(node) == 8);

      lab.ok("rebalance now; scrub now");
      assertThat(count(lab, "rebalance", "moved")).isZero();
      assertThat(count(lab, "scrub", "copies")).isEqualTo(onDisks().size());
    }
  }

  @Test
  void rebalanceDoesNotCountTheMovesToATargetThatDied() throws IOException {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.bigFile("big", 60L * CHUNK);
      lab.ok("up raft --replicas 2 --chunk-size 64KiB; transfer node1; drain node3");
      lab.awaitQuiet();
      lab.ok("put big /big; drain node3 --off; repair --rate 64KiB --grace 1h");
      lab.awaitQuiet();
      Set<Replica> before = onDisks();

      var rebalance = CompletableFuture.runAsync(() -> lab.ok("rebalance now"));
      await().until(() -> !Sets.difference(before, onDisks()).isEmpty());
      lab.ok("kill node3; repair --rate 100MiB");
      rebalance.join();

      // A node takes four copies at once. The kill may have left their files unlisted.
      long moved = count(lab, "rebalance", "moved");
      assertThat(moved).isPositive().isBetween(filesOn("node3") - 4, filesOn("node3"));
      assertThat(count(lab, "rebalance", "bytes")).isEqualTo(moved * CHUNK);
      assertThat(count(lab, "rebalance", "failed") + count(lab, "rebalance", "skipped"))
          .isPositive();
      assertThat(text(lab, "rebalance")).endsWith("node3 is not running");

      lab.ok("start node3");
      await().until(() -> onDisks().size() == before.size());
      assertThat(Sets.difference(before, onDisks())).hasSize((int) moved);
    }
  }

  @Test
  void putRepairScrubAndGcCountTheirFiles() throws IOException, InterruptedException {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.bigFile("big", 4L * CHUNK);
      lab.ok("up raft --chunk-size 64KiB; transfer node1; drain node3");
      lab.awaitQuiet();
      lab.ok("put big /big");
      assertThat(4 * count(lab, "put", "copies")).isEqualTo(onDisks().size()).isEqualTo(8);

      lab.ok("drain node3 --off");
      await().until(() -> lab.view().repairState().ended("repair") > 0);
      assertThat(Objects.requireNonNull(lab.view().repairState().works().get("repair")).done())
          .isEqualTo(filesOn("node3"))
          .isEqualTo(4);

      lab.awaitQuiet();
      Set<Replica> ofFile = onDisks();
      lab.ok("corrupt node2 /big --how delete");
      assertThat(Sets.difference(ofFile, onDisks())).hasSize(4);
      lab.ok("scrub now");
      assertThat(count(lab, "scrub", "copies")).isEqualTo(12);
      assertThat(count(lab, "scrub", "damaged")).isEqualTo(4);
      await().until(() -> onDisks().equals(ofFile));

      lab.ok("hold CommitFile client -> all");
      var put = new Thread(() -> lab.run("put big /orphans"));
      put.start();
      await().until(() -> onDisks().size() == 24 && !lab.view().heldMessages().held().isEmpty());
      lab.ok("gc now --older 1h");
      assertThat(text(lab, "gc")).startsWith("no orphans found that are older than");
      lab.ok("gc now --older 0s");
      assertThat(count(lab, "gc", "marked")).isEqualTo(4);
      await().until(() -> onDisks().equals(ofFile));
      put.interrupt();
      put.join();
    }
  }

  @Test
  void aFolderCopyCountsTheBytesThatItStored() throws IOException {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      Path file = Files.writeString(Files.createDirectory(lab.path("local")).resolve("f"), "1");
      lab.ok("up basic; hold Propose client -> node1");
      var put = CompletableFuture.runAsync(() -> lab.ok("put -r local /copy"));
      await().until(() -> !lab.view().heldMessages().held().isEmpty());
      Files.writeString(file, "12345"); // after the listing
      lab.ok("heal");
      put.join();

      assertThat(count(lab, "put-files", "bytes")).isEqualTo(5);
    }
  }

  @Test
  void benchPromisesWhatItStoredAndItsOperationsAreCounted() throws InterruptedException {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft; transfer node1");
      lab.awaitQuiet();
      assertThat(promise(lab, "policy / --copies 1"))
          .startsWith("each chunk fsynced with its CRC32C on 1 node (acknowledged with 1 ");
      long measured = lab.view().operations().measured().get(0).getCount();
      await().until(() -> countedOperations(lab) >= measured);

      assertThat(promise(lab, "policy / --code 2+1"))
          .contains("as fragments of the code 2+1 on 3 nodes");
      assertThat(promise(lab, "policy / --default; unsafe fsync off; kill node3"))
          .contains("written without fsync with its CRC32C on 2 nodes")
          .doesNotContain("fsynced");
    }
  }

  private static String promise(TestLab lab, String setUp) {
    lab.ok(setUp + "; bench puts --size 128KiB --threads 1 --warm-up 0s --seconds 200ms");
    return String.valueOf(lab.result("bench").fields().get("promise"));
  }

  private static long countedOperations(TestLab lab) {
    return lab.cluster()
        .events()
        .snapshot()
        .available()
        .mapToLong(at -> at.event().getRequestsCounted().getOk())
        .sum();
  }

  @Test
  void aDiskIsNotFullOnceItsChunksAreGone() throws IOException {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.bigFile("big", 1 << 20);
      lab.ok("up raft; transfer node1; put big /big");
      lab.awaitQuiet();
      lab.ok("disk all full; why");
      assertThat(text(lab, "why")).startsWith("writes fail");

      lab.ok("rm /big; wait nodes.all(n, n.chunks == 0) within 60s; why");
      assertThat(text(lab, "why"))
          .doesNotContain("writes fail", "full disk")
          .contains("its disk is limited");

      long beforeRestart = lab.cluster().events().last();
      lab.ok("restart node3"); // the limit begins again, so the old report is void
      await()
          .until(() ->
              lab.cluster()
                  .events()
                  .snapshot()
                  .available()
                  .anyMatch(at ->
                      at.order() > beforeRestart
                          && at.event().hasDiskSpaceChanged()
                          && at.event().getNode().equals("node3")));
    }
  }
}
