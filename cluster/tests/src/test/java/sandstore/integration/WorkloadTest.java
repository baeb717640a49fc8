package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.LongForm;
import sandstore.TestSize;
import sandstore.client.Call;
import sandstore.client.StoreClient;
import sandstore.lab.chaos.nemesis.Schedule;
import sandstore.lab.history.SavedHistory;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Style;
import sandstore.proto.FileInfo;
import sandstore.wire.DefiniteFailure;

/** Clients and a nemesis, started and ended by hand, and what they leave behind. */
@Tag("slow")
final class WorkloadTest {
  @TempDir Path folder;

  @Test
  @LongForm
  void clientsWorkWhileANodeIsKilledAndTheirHistoryIsKept() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up raft --chunk-size 64KiB");
      lab.ok("workload start registers --rate " + TestSize.of(20, 100));
      lab.ok("workload start registers --clients 2 --rate " + TestSize.of(20, 100));
      lab.ok("nemesis start kills --for 4s --seed 1 --save kills.json");
      assertThat(lab.run("nemesis start kills").status()).as("one nemesis at a time").isEqualTo(2);
      Schedule schedule = Schedule.parse(Files.readString(lab.path("kills.json")));
      assertThat(schedule.seed()).isEqualTo(1);
      assertThat(schedule.steps()).isNotEmpty();
      lab.ok("nemesis stop");
      long before = lab.view().order();
      lab.ok("nemesis replay kills.json");
      // The node may run again before a wait for its state begins, so this waits for the event.
      await()
          .until(() ->
              lab.cluster()
                  .events()
                  .snapshot()
                  .available()
                  .anyMatch(at -> at.order() > before && at.event().hasNodeExited()));
      lab.ok("nemesis stop; expect nodes.all(n, n.alive) within 30s");

      lab.ok("workload stop registers");
      lab.ok("workload stop");
      List<?> loads = (List<?>) lab.result("workloads").fields().get("workloads");
      assertThat(((Map<?, ?>) loads.get(0)).get("name")).isEqualTo("registers-2");
      assertThat(broken(lab)).isEmpty();
      lab.ok("check --save history.edn");
      List<String> text = lab.result("check").text().stream().map(Style::strip).toList();
      assertThat(text).last().isEqualTo("verdict: linearizable");

      SavedHistory saved =
          SavedHistory.parse(
              Files.readString(lab.path("history.edn")),
              "history.edn",
              Optional.empty(),
              Optional.empty());
      assertThat(saved.history().operations())
          .hasSameSizeAs(lab.cluster().recorder().history().operations());
      assertThat(saved.history().faults()).isNotEmpty();
      CommandResult again = lab.run("check history.edn");
      assertThat(again.status()).as(again.message()).isZero();
    }
  }

  /** A nemesis or a user can read a file whose writes are not in the history. */
  @Test
  void aReadOfAnUnrecordedFileIsNoViolation() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up raft --nodes 1 --chunk-size 64KiB; workload start model --clients 1");
      await().until(() -> readsAFileBelow(lab, "/"));
      lab.ok("workload stop; check");
      assertThat(lab.cluster().recorder().history().remarks())
          .anyMatch(remark -> remark.contains("skipped"));
    }
  }

  /** The model can have files only in subfolders for many of its steps. */
  private static boolean readsAFileBelow(TestLab lab, String parent) throws InterruptedException {
    StoreClient client = lab.cluster().client();
    Call call = new Call(Optional.empty(), Duration.ofSeconds(30), false);
    try {
      for (FileInfo entry : client.list(parent, "", 0, call).getEntriesList()) {
        if (entry.getFolder()
            ? readsAFileBelow(lab, entry.getPath())
            : !client.stat(entry.getPath(), call).getInfo().getFolder()) {
          return true;
        }
      }
      return false;
    } catch (DefiniteFailure removedMeanwhile) {
      return false;
    }
  }

  /** All but I8, which is about how long things take: that is judged on a quiet machine. */
  private static List<String> broken(TestLab lab) {
    var unused = lab.run("invariants");
    List<?> all = (List<?>) lab.result("invariants").fields().get("invariants");
    assertThat(all).hasSize(13);
    return all.stream()
        .map(Map.class::cast)
        .filter(i -> i.get("state").equals("broken") && !i.get("id").equals("I8"))
        .map(Object::toString)
        .toList();
  }
}
