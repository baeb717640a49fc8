// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static sandstore.node.repair.RepairPlannerTest.nodes;
import static sandstore.node.repair.RepairPlannerTest.situation;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.node.metadata.Chunks;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.PlacedChunk;
import sandstore.node.placement.RandomPlacement;
import sandstore.wire.NodeId;
import sandstore.wire.SiteGroups;

/**
 * Counts, deletions and drains respect zones. Nodes are written as in {@link RepairPlannerTest}.
 */
final class ZoneRepairTest {
  private final Namespace onFirstThree = Chunks.file(List.of(nodes(1, 2, 3)));

  @ParameterizedTest
  @CsvSource({
    "1a 2a 3b 4b, 0, 1, 0, 0",
    "1a 2a 3a 4b, 1, 0, 0, 0",
    "1a 2a 3a 4b!, 0, 0, 0, 0",
    "1a 2a 3b- 4b, 0, 1, 0, 0",
    "1 2 3?, 1, 1, 0, 0",
    "1 2 3!, 1, 1, 0, 1",
    "1! 2! 3! 4, 1, -1, 1, 0"
  })
  void theLeaderCounts(
      String cluster, long underReplicated, int zones, long noSource, long noTarget) {
    var health = new ReplicaHealth(onFirstThree, new ReportedReplicas(), situation(cluster));

    assertThat(health.underReplicated()).isEqualTo(underReplicated);
    assertThat(health.tolerance().zones()).isEqualTo(zones);
    assertThat(health.blocked().getNoSource()).isEqualTo(noSource);
    assertThat(health.blocked().getNoTarget()).isEqualTo(noTarget);
  }

  @Test
  void aDamagedCopyDoesNotReplaceThatOfADrainingNode() {
    ReportedReplicas reported = new ReportedReplicas();
    assertThat(DrainProgress.chunksLeft(onFirstThree, NodeId.of(3), reported, situation("1 2 3-")))
        .isZero();
    onFirstThree.forEachChunk(chunk -> reported.addFaulty(chunk.name().toKey(), NodeId.of(1)));
    assertThat(DrainProgress.chunksLeft(onFirstThree, NodeId.of(3), reported, situation("1 2 3-")))
        .isOne();
  }

  @Test
  void noMoveReliesOnADamagedCopy() {
    var move =
        new RebalancePlan.Move(
            Chunks.placed(0, 1, nodes(1, 2, 3)), NodeId.of(3), NodeId.of(4), () -> "");
    assertThat(RebalancePlan.isSafe(move, Set.of(), situation("1a 2b 3b 4a"))).isTrue();
    assertThat(RebalancePlan.isSafe(move, Set.of(NodeId.of(2)), situation("1a 2b 3b 4a")))
        .isFalse();
  }

  @Test
  void randomPlacementStaysRandom() {
    var cluster =
        new NodeAvailability(
            3, situation("1a 2a 3a 4b").nodes(), Set.of(), new RandomPlacement(), SiteGroups.NONE);

    assertThat(ChunkSurvey.needingRepair(onFirstThree, cluster)).isZero();
  }

  @Test
  void theCopyOfAReturnedZoneIsNoExcess() {
    PlacedChunk chunk = Chunks.placed(0, 1, nodes(1, 2, 3));
    Set<NodeId> sound = Set.copyOf(chunk.nodes());

    assertThat(ExcessReplicas.isExcess(chunk, NodeId.of(4), sound, situation("1a 2a 3a 4b")))
        .isFalse();
    assertThat(ExcessReplicas.isExcess(chunk, NodeId.of(4), sound, situation("1a 2a 3b 4b")))
        .isTrue();
  }

  @ParameterizedTest
  @CsvSource({"1a 2a 3a 4b- 5b, 1", "1a 2a 3b 4b- 5b, 0", "1a 2a 3a 4b-, 0", "1- 2- 3- 4-, 1"})
  void aDrainWaitsForTheCopyThatReplacesIt(String cluster, long left) {
    Namespace namespace = Chunks.file(List.of(nodes(1, 2, 3, 4)));

    assertThat(
            DrainProgress.chunksLeft(
                namespace, NodeId.of(4), new ReportedReplicas(), situation(cluster)))
        .isEqualTo(left);
  }
}
