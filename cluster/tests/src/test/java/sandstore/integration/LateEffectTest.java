package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.chaos.ChaosSession;
import sandstore.lab.chaos.nemesis.Schedule;
import sandstore.lab.chaos.nemesis.SchedulePlayer;
import sandstore.lab.chaos.nemesis.ScheduleStep;
import sandstore.lab.chaos.nemesis.StepResult;

/**
 * A nemesis keeps a fault until its effect is observed. A full disk, for example, has no effect
 * while a partition keeps writes from its node.
 */
@Tag("slow")
final class LateEffectTest {
  @TempDir Path folder;

  @Test
  void aFaultThatIsNotNoticedLastsUntilItIs() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft; transfer node1; workload start registers");
      ScheduleStep alone = step(0.1, 3, "partitions", "isolate node3", "heal all <-> all");
      ScheduleStep full =
          step(0.5, 0.3, "full-disks", "disk node3 full 0B", "disk node3 ok", "start node3");
      ScheduleStep next = step(1, 0.3, "kills", "kill node2", "start node2");
      ScheduleStep heal =
          new ScheduleStep(1.5, 0.1, "kills", "all come back", List.of(), List.of("start all"));
      List<ScheduleStep> steps = List.of(alone, full, next, heal);
      Schedule schedule = new Schedule(2, "raft", 3, 4, List.of("full-disks", "kills"), steps);
      SchedulePlayer schedulePlayer =
          ChaosSession.of(lab.lab(), lab.cluster()).play(schedule, stepResult -> {});
      schedulePlayer.await();
      assertThat(schedulePlayer.played())
          .extracting(StepResult::step)
          .containsExactlyInAnyOrderElementsOf(steps); // which ends first is chance
      assertThat(schedulePlayer.played())
          .allMatch(StepResult::seen, "noticed, or nothing to be noticed");
    }
  }

  @Test
  void aDamagedChunkThatBecomesGarbageIsChosenAgain() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft; mkdir /d; put --text first /d/a; put --text second /spare");
      // The first copy replaces the damaged chunk. The second one changes no chunk.
      List<String> begin =
          List.of(
              "corrupt {holder} {file} --how flip",
              "cp /spare {file}",
              "wait nodes.all(n, n.chunks == 1) within 60s",
              "scrub now {holder}");
      ScheduleStep rot = new ScheduleStep(0, 0.1, "rot", "flip a chunk", begin, List.of());
      SchedulePlayer player =
          ChaosSession.of(lab.lab(), lab.cluster())
              .play(new Schedule(2, "raft", 3, 1, List.of("rot"), List.of(rot)), stepResult -> {});

      player.await();

      assertThat(player.played()).singleElement().matches(StepResult::seen, "noticed");
    }
  }

  /** The first attempt kills the node, and then finds no snapshot. */
  @Test
  void aNodeThatHasJustStartedIsDamagedInTheNextAttempt() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft; transfer node1; kill node3; isolate node3; start node3");
      lab.ok("snapshot node3");
      assertThat(lab.result("snapshot").text().get(0)).endsWith("it has applied no entry yet");
      List<String> begin =
          List.of(
              "snapshot node3",
              "kill node3",
              "heal",
              "corrupt node3 snapshot --how truncate",
              "start node3");
      ScheduleStep damage = new ScheduleStep(0, 0.1, "damages", "truncate", begin, List.of());
      Schedule schedule = new Schedule(2, "raft", 3, 1, List.of("damages"), List.of(damage));
      SchedulePlayer player =
          ChaosSession.of(lab.lab(), lab.cluster()).play(schedule, stepResult -> {});

      player.await();

      assertThat(player.played()).singleElement().matches(StepResult::seen, "noticed");
    }
  }

  private static ScheduleStep step(
      double at, double lasts, String nemesis, String begin, String... end) {
    return new ScheduleStep(at, lasts, nemesis, begin, List.of(begin), List.of(end));
  }
}
