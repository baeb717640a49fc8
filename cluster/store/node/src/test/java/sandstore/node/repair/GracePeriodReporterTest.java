package sandstore.node.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import sandstore.node.metadata.Chunks;
import sandstore.node.metadata.Namespace;
import sandstore.proto.RepairAwaits;
import sandstore.wire.NodeId;

/** Whom repair waits for, and when it says so. */
final class GracePeriodReporterTest {
  private static final Namespace NAMESPACE =
      Chunks.file(
          List.of(
              RepairPlannerTest.nodes(1, 2, 3),
              RepairPlannerTest.nodes(2, 3, 4),
              RepairPlannerTest.nodes(1, 2, 4)));

  private final List<String> reported = new ArrayList<>();
  private final GracePeriodReporter graceTime =
      new GracePeriodReporter(event -> {
        RepairAwaits awaits = event.getRepairAwaits();
        reported.add(
            String.join(" ", awaits.getNodesList())
                + (": " + awaits.getChunks() + ", " + awaits.getMillis()));
      });

  private void at(int second, String nodes) {
    graceTime.tick(
        NAMESPACE,
        RepairPlannerTest.situation(nodes),
        TimeUnit.SECONDS.toNanos(10 - second),
        TimeUnit.SECONDS.toNanos(second));
  }

  @Test
  void itIsReportedOnceUntilItChanges() {
    at(0, "1 2 3 4");
    assertThat(reported).as("all nodes are here").isEmpty();
    at(1, "1 2 3? 4");
    at(2, "1 2 3? 4");
    assertThat(reported).containsExactly("node3: 2, 9000");
    at(3, "1 2 3? 4?");
    at(4, "1 2 3 4?");
    at(5, "1 2 3 4");
    at(6, "1 2 3 4");
    assertThat(reported)
        .containsExactly("node3: 2, 9000", "node3 node4: 1, 7000", "node4: 2, 6000", ": 0, 0");
  }

  @Test
  void itIsReportedAgainWhileItLastsAndEndsWhenTheTimeIsOver() {
    at(1, "1 2 3? 4");
    at(5, "1 2 3? 4");
    at(6, "1 2 3? 4");
    at(10, "1 2 3! 4");
    assertThat(reported).containsExactly("node3: 2, 9000", "node3: 2, 4000", ": 0, 0");
  }

  /** Two nodes cannot hold three copies: when the third is gone nothing is copied. */
  @Test
  void noNodeIsAwaitedIfNothingWouldBeCopied() {
    Namespace three = Chunks.file(Collections.nCopies(5, RepairPlannerTest.nodes(1, 2, 3)));
    NodeAvailability away = RepairPlannerTest.situation("1 2 3?");
    assertThat(ChunkSurvey.shortWithoutAwayNodes(three, away)).isZero();
    assertThat(ChunkSurvey.shortWithoutAwayNodes(three, RepairPlannerTest.situation("1 2 3? 4")))
        .isEqualTo(5);
  }

  @Test
  void theGraceTimeThatIsLeftIsThatOfWhoWentFirst() {
    NodeAbsences nodeAbsences = new NodeAbsences();
    List<NodeId> all = RepairPlannerTest.nodes(1, 2, 3);
    nodeAbsences.observe(all, all, 100);
    assertThat(nodeAbsences.graceLeftNanos(100, 10)).isZero();
    nodeAbsences.observe(all, RepairPlannerTest.nodes(1, 2), 100);
    nodeAbsences.observe(all, Set.copyOf(RepairPlannerTest.nodes(1)), 104);
    assertThat(nodeAbsences.graceLeftNanos(106, 10)).isEqualTo(4);
    assertThat(nodeAbsences.graceLeftNanos(111, 10)).as("node3 is gone").isEqualTo(3);
  }
}
