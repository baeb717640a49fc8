package sandstore.node.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import sandstore.node.metadata.Chunks;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.PlacedChunk;
import sandstore.wire.NodeId;
import sandstore.wire.transport.TokenBucket;

/** What is done first, how fast, how soon, and what is moved when nothing is missing. */
final class RepairQueueTest {
  @Test
  void theMostEndangeredComeFirst() {
    Namespace namespace =
        Chunks.file(
            List.of(
                RepairPlannerTest.nodes(1, 2, 3),
                RepairPlannerTest.nodes(2, 3, 4),
                RepairPlannerTest.nodes(3, 4, 5),
                RepairPlannerTest.nodes(1, 2, 5)));
    RepairQueue repairQueue = new RepairQueue(RepairOrder.FEWEST_COPIES);

    ChunkSurvey.addAll(
        repairQueue, namespace, new ReportedReplicas(), RepairPlannerTest.situation("1! 2! 3 4 5"));

    List<Integer> order = new ArrayList<>();
    for (PlacedChunk c = repairQueue.poll(); c != null; c = repairQueue.poll()) {
      order.add(c.name().index());
    }
    assertThat(order)
        .as("0 and 3 have one copy left, 1 has two, 2 has all")
        .containsExactly(0, 3, 1);
    assertThat(repairQueue.bytes()).isZero();
  }

  @Test
  void whatIsContentIsNotLookedAt() {
    Namespace namespace = Chunks.file(Collections.nCopies(5, RepairPlannerTest.nodes(1, 2, 3)));
    assertThat(ChunkSurvey.needingRepair(namespace, RepairPlannerTest.situation("1 2 3 4")))
        .isZero();
    assertThat(ChunkSurvey.needingRepair(namespace, RepairPlannerTest.situation("1 2 3? 4")))
        .isZero();
    assertThat(ChunkSurvey.needingRepair(namespace, RepairPlannerTest.situation("1 2 3! 4")))
        .isEqualTo(5);
    assertThat(ChunkSurvey.needingRepair(namespace, RepairPlannerTest.situation("1- 2 3 4")))
        .isEqualTo(5);
  }

  @Test
  void aBadCopyIsCountedAsMissing() {
    Namespace namespace = Chunks.file(List.of(RepairPlannerTest.nodes(1, 2, 3)));
    ReportedReplicas reportedReplicas = new ReportedReplicas();
    var alive = RepairPlannerTest.situation("1 2 3");
    assertThat(new ReplicaHealth(namespace, reportedReplicas, alive).underReplicated()).isZero();

    var chunk = Chunks.placed(0, 9, RepairPlannerTest.nodes(1)).name().toKey();
    reportedReplicas.addFaulty(chunk, NodeId.of(2));

    assertThat(new ReplicaHealth(namespace, reportedReplicas, alive).underReplicated())
        .isEqualTo(1);
    reportedReplicas.remove(chunk, NodeId.of(2));
    assertThat(new ReplicaHealth(namespace, reportedReplicas, alive).underReplicated()).isZero();
  }

  @Test
  void absenceIsShortUntilTheGraceIsOver() {
    NodeAbsences nodeAbsences = new NodeAbsences();
    List<NodeId> all = RepairPlannerTest.nodes(1, 2);
    nodeAbsences.observe(all, RepairPlannerTest.nodes(1), 100);
    nodeAbsences.observe(all, RepairPlannerTest.nodes(1), 150);
    assertThat(nodeAbsences.isAwaited(NodeId.of(1), 150, 60)).isFalse();
    assertThat(nodeAbsences.isAwaited(NodeId.of(2), 150, 60)).isTrue();
    assertThat(nodeAbsences.isAwaited(NodeId.of(2), 160, 60)).isFalse();
    nodeAbsences.observe(all, all, 170);
    nodeAbsences.observe(all, RepairPlannerTest.nodes(1), 180);
    assertThat(nodeAbsences.isAwaited(NodeId.of(2), 200, 60)).isTrue();
  }

  @Test
  void noMoreThanTheRateOverAnySecond() {
    TokenBucket tokenBucket = new TokenBucket(0);
    long moved = 0;
    for (long nanos = 0; nanos <= 10_000_000_000L; nanos += 10_000_000) {
      if (tokenBucket.take(30, 100, nanos)) {
        moved += 30;
      }
    }
    assertThat(moved).isBetween(900L, 1130L);
  }

  @Test
  void copiesMoveFromFullNodesToEmptyOnes() {
    Namespace namespace = Chunks.file(Collections.nCopies(30, RepairPlannerTest.nodes(1, 2, 3)));
    List<RebalancePlan.Move> moves =
        RebalancePlan.of(namespace, RepairPlannerTest.situation("1 2 3 4 5")).moves();
    Map<NodeId, Integer> on = new HashMap<>();
    RepairPlannerTest.nodes(1, 2, 3).forEach(n -> on.put(n, 30));
    moves.forEach(m -> {
      on.merge(m.from(), -1, Integer::sum);
      on.merge(m.to(), 1, Integer::sum);
    });
    assertThat(on.values()).allSatisfy(n -> assertThat(n).isBetween(15, 20));
  }

  @Test
  void noMoveTakesAChunkOutOfAZone() {
    Namespace namespace = Chunks.file(Collections.nCopies(30, RepairPlannerTest.nodes(1, 3)));
    assertThat(RebalancePlan.of(namespace, RepairPlannerTest.situation("1a 2a 3b")).moves())
        .isNotEmpty()
        .allSatisfy(m -> {
          assertThat(m.from()).isEqualTo(NodeId.of(1));
          assertThat(m.to()).isEqualTo(NodeId.of(2));
        });
  }
}
