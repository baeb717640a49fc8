// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.LongForm;
import sandstore.OnProcesses;
import sandstore.TestSize;
import sandstore.lab.cluster.clients.UnrecordedClient;
import sandstore.lab.cluster.clients.ValueCall;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.health.Problem;
import sandstore.lab.health.ProblemKind;
import sandstore.lab.health.Problems;
import sandstore.leaderless.QuorumRules;
import sandstore.leaderless.VersionText;
import sandstore.proto.Event;
import sandstore.proto.TreesCompared;
import sandstore.proto.ValueVersion;

/** The topology {@code leaderless} on real nodes: what it keeps, and what it sends. */
@Tag("slow")
final class LeaderlessTest {
  private static final ValueCall ALL =
      new ValueCall(Optional.empty(), 3, 3, "", Duration.ofSeconds(30));

  @TempDir Path folder;

  private static String text(TestLab lab, String key) throws InterruptedException {
    return Iterables.getOnlyElement(
            lab.cluster().values().get(key, false, ALL).getResult().getVersionsList())
        .getValue()
        .toStringUtf8();
  }

  private static List<Event> events(TestLab lab, long after) {
    EventTimeline all = lab.cluster().events().snapshot();
    return LongStream.rangeClosed(Math.max(after + 1, all.first()), all.last())
        .mapToObj(all::event)
        .flatMap(Optional::stream)
        .map(LabEvent::event)
        .toList();
  }

  @Test
  @LongForm
  void antiEntropySendsFewKeysAfterOneMissedWriteAmongMany() throws Exception {
    int keys = TestSize.of(4_000, 20_000);
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up leaderless --pace slow --hints off --read-repair off --anti-entropy off");
      try (UnrecordedClient client = lab.cluster().openClient("filler");
          ExecutorService threads = Executors.newFixedThreadPool(64)) {
        List<Callable<Object>> puts = new ArrayList<>();
        for (int i = 0; i < keys; i++) {
          String key = "/many/" + i;
          puts.add(() -> client.values().put(key, ByteString.copyFromUtf8(key), ALL.in("filler")));
        }
        for (Future<Object> put : threads.invokeAll(puts)) {
          put.get();
        }
      }
      lab.ok("wait converged && node('node3').keys == " + keys + " within 60s");
      lab.ok("isolate node3; put --text missed /many/7 --via node1; heal; expect !converged");
      long before = lab.view().order();
      lab.ok("quorum --anti-entropy on; wait converged within 60s");
      Supplier<List<TreesCompared>> rounds =
          () ->
              events(lab, before).stream()
                  .map(Event::getTreesCompared)
                  .filter(TreesCompared::getFinished)
                  .toList();
      Awaitility.await().until(() -> !rounds.get().isEmpty());
      assertThat(
              rounds.get().stream()
                  .mapToLong(r -> r.getListed() + r.getSent() + r.getReceived())
                  .sum())
          .isBetween(2L, keys / 100L);

      lab.ok("ls /many --limit 100000");
      assertThat((List<?>) lab.result("keys").fields().get("keys")).hasSize(keys);
      lab.ok(
          "kill node2; wipe node2; start node2; wait healthy && node('node2').keys == "
              + keys
              + " within 120s");
    }
  }

  @Test
  void aWipedNodeCatchesUpBeforeItCountsAndReusesNoVersion() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok(
          "up leaderless --hints off --anti-entropy off; cut node1 <-> node3; put --text first /k --via node1; heal");
      lab.ok("kill node1; wipe node1; kill node2; start node1");
      assertThat(lab.run("cat /k").message()).as("node3 lacks it").contains("was wiped");
      lab.ok(
          "put --text second /k --via node1 --client blind; start node2; wait nodes.all(n, !n.catchingUp) within 30s");
      assertThat(lab.cluster().values().get("/k", false, ALL).getResult().getVersionsList())
          .extracting(VersionText::version)
          .containsExactly("\"first\" (node1:1)", "\"second\" (node1w1.1:1)");
    }
  }

  /** Nine values of 1 MiB are more than two messages, and more than a segment of the file. */
  @Test
  void siblingsBeyondTheLimitConvergeAlsoOnAWipedNodeAndCanBeReadAndReplaced() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up leaderless --pace slow; put --text fine /other --w 3");
      lab.ok("cut node1 <-> node2; cut node1 <-> node3; cut node2 <-> node3");
      List<ByteString> written = new ArrayList<>();
      for (int i = 0; i < 9; i++) {
        Path value = lab.bigFile("value" + i, (1 << 20) - i);
        written.add(ByteString.copyFrom(Files.readAllBytes(value)));
        lab.ok("put %s /big --w 1 --via node%s --client c%s".formatted(value, 1 + i % 3, i));
      }
      lab.ok("heal; wait healthy within 120s");
      lab.ok("kill node1; wipe node1; start node1; wait healthy within 120s");
      lab.ok("down; up; wait healthy within 60s");
      assertThat(Problems.of(lab.view()))
          .extracting(Problem::withRecommendation)
          .anyMatch(text -> text.matches(".* /big exceed the limit .* put replaces them"));
      assertThat(lab.run("put --text more /big --client blind").message()).contains("3 MiB");

      lab.ok("kill node2; cat /other");
      ValueCall two = new ValueCall(Optional.empty(), 2, 2, "reader", Duration.ofSeconds(30));
      assertThat(lab.cluster().values().get("/big", false, two).getResult().getVersionsList())
          .extracting(ValueVersion::getValue)
          .containsExactlyInAnyOrderElementsOf(written);
      lab.ok("stat /big; put --text one /big; start node2; wait healthy within 60s");
      assertThat(text(lab, "/big")).isEqualTo("one");
      assertThat(Problems.of(lab.view())).noneMatch(p -> p.kind() == ProblemKind.SIBLINGS);
    }
  }

  @Test
  void largeValuesSurviveCompactionAndARestartWithTheSafeSwitches() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok(
          "up leaderless --virtual-nodes 4 --r 1; put --text kept /kept --w 3; put --text x /gone; rm /gone --w 3");
      Path value = lab.bigFile("value", 1 << 20);
      lab.ok("repeat 40 put " + value + " /big --w 3");
      assertThat(lab.run("put " + lab.bigFile("more", (1 << 20) + 1) + " /big").message())
          .contains("at most 1 MiB");
      lab.ok("down");
      try (Stream<Path> files = Files.walk(folder)) {
        assertThat(
                files
                    .filter(file -> file.toString().contains("node1/versions/"))
                    .mapToLong(file -> file.toFile().length())
                    .sum())
            .isBetween(1L << 20, 20L << 20);
      }
      assertThat(lab.run("up leaderless").message()).contains("--virtual-nodes 4");
      lab.ok("up; get /big " + lab.path("copy"));
      assertThat(lab.path("copy")).hasSameBinaryContentAs(value);
      assertThat(text(lab, "/kept")).isEqualTo("kept");
      assertThat(lab.run("cat /gone").message()).contains("was deleted");
      assertThat(QuorumRules.risks(lab.view().admin().getQuorum())).isEmpty();
    }
  }

  @Test
  void aDamagedFileQuarantinesItsNodeUntilTheAdviceIsFollowed() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok(
          "up leaderless; repeat 20 put --text value /k$i --w 3; stop node2; corrupt node2 versions");
      var _ = lab.run("start node2");
      lab.ok("wait node('node2').process == 'quarantined' within 30s; cat /k3");
      Problem damage =
          Problems.of(lab.view()).stream()
              .filter(p -> p.kind() == ProblemKind.QUARANTINED)
              .findFirst()
              .orElseThrow();
      lab.ok(
          String.join("; ", damage.remedy())
              + "; wait healthy && node('node2').keys == 20 within 60s");
    }
  }

  /** Without the check, node1 and node3 would answer with the old value. */
  @Test
  void anOlderCopyOfAFolderIsQuarantinedAlsoIfItIsFromBeforeAWipe() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up leaderless --hints off --anti-entropy off; put --text old /k --w 3");
      Path live = lab.lab().home().resolve("node1");
      Path backup = folder.resolve("backup");
      lab.ok("stop node1");
      FolderCopies.copy(live, backup);
      lab.ok("start node1; kill node3; put --text new /k --via node1; down");
      FolderCopies.restore(backup, live);
      var _ = lab.run("up");
      lab.ok("wait node('node1').process == 'quarantined' within 30s; kill node2");
      assertThat(lab.run("cat /k").message()).contains("quarantined");
      lab.ok("start node2");
      Problem older =
          Iterables.find(Problems.of(lab.view()), p -> p.kind() == ProblemKind.QUARANTINED);
      assertThat(older.withRecommendation()).contains("from a backup").doesNotContain("log");
      lab.ok(String.join("; ", older.remedy()) + "; wait healthy within 60s");
      assertThat(text(lab, "/k")).isEqualTo("new");

      lab.ok("stop node1");
      FolderCopies.restore(backup, live);
      var _ = lab.run("start node1");
      lab.ok("wait node('node1').process == 'quarantined' within 30s");
      lab.ok("down; reset; up leaderless; put --text again /k --w 3");
    }
  }

  @Test
  void aHomeOfFormatNineKeepsItsValues() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up leaderless; put --text kept /k --w 3; down");
      Path home = lab.lab().home();
      Path properties = home.resolve("cluster.properties");
      Files.writeString(properties, Files.readString(properties).replace("format=10", "format=9"));
      for (int node = 1; node <= 3; node++) {
        Files.delete(home.resolve(".sandstore/node" + node + ".stored"));
      }
      lab.ok("up");
      assertThat(text(lab, "/k")).isEqualTo("kept");
      assertThat(properties).content().contains("format=10");
    }
  }

  @Test
  @OnProcesses
  void aPowerLossWithoutFsyncIsNotTakenForAnOlderCopy() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up leaderless; put --text old /k --w 3; unsafe fsync off; put --text new /k --w 3");
      lab.ok("powerloss all");
      var _ = lab.run("start all");
      lab.ok("wait nodes.all(n, n.process in ['running', 'quarantined']) within 30s");
      assertThat(lab.view().nodes().values()).noneMatch(node -> node.isQuarantinedFor("copy"));
    }
  }

  @Test
  void aFullDiskGetsItsWritesLaterAndADuplicateCreatesNoSibling() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok(
          "up leaderless; disk node1 full; duplicate client -> all 100%; put --text a /k --via node2; put --text b /k");
      lab.ok("wait hints > 0 within 30s; heal; wait healthy within 30s");
      assertThat(text(lab, "/k")).isEqualTo("b");
    }
  }

  @Test
  void aWriteCanBeSteppedAndASettingUndone() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up leaderless; quorum --w 1 --sloppy on; undo");
      assertThat(lab.view().admin().getQuorum()).isEqualTo(QuorumRules.defaults(3, 3));
      lab.ok("clock stop; put --text slow /k &");
      for (int step = 0; step < 40 && lab.view().operations().ok() == 0; step++) {
        assertThat(lab.view().clock().isStopped()).isTrue();
        lab.ok("clock step");
      }
      assertThat(lab.view().operations().ok()).isEqualTo(1);
      assertThat(events(lab, 0).stream().map(event -> event.getClockStepped().getSentence()))
          .anyMatch(sentence -> sentence.contains("\"slow\""));
    }
  }
}
