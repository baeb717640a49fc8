// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.node.metadata.Chunks;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.clock.ClusterClock;

/** Chunks that cannot be repaired hold up no others. */
final class FailedCopiesTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final ChunkKey ONE = new ChunkKey("00000000000000a1", 0, 0);
  private static final ChunkKey TWO = new ChunkKey("00000000000000a1", 1, 0);
  private final StoreException full = new DefiniteFailure(Failure.Code.NO_SPACE, "full");
  private final FailedCopies failed = new FailedCopies();

  @ParameterizedTest
  @CsvSource({
    "CHUNK_CORRUPT, false",
    "INSUFFICIENT_REPLICAS, false",
    "NOT_FOUND, false",
    "NO_SPACE, true",
    "TIMEOUT, true"
  })
  void aTargetIsAvoidedOnlyForItsOwnFault(Failure.Code code, boolean avoided) {
    assertThat(FailedCopies.isFaultOfTarget(new DefiniteFailure(code, "failed")))
        .isEqualTo(avoided);
  }

  @Test
  void retriesTakeTurnsAndNeverStop() {
    for (int i = 0; i < 100; i++) {
      failed.add(ONE, NodeId.of(1), full, 0);
      failed.add(TWO, NodeId.of(1), full, 0);
    }
    failed.add(ONE, NodeId.of(1), full, 0);

    assertThat(failed.due(true, 7 * SECOND)).isEmpty();
    assertThat(failed.due(true, 8 * SECOND)).containsExactly(TWO, ONE);
  }

  @Test
  void retriesReachEveryTarget() {
    var planner =
        new RepairPlanner(
            Chunks.placed(0, 1, RepairPlannerTest.nodes(1, 2)),
            new ReportedReplicas().of(ONE),
            RepairPlannerTest.situation("1 2 3 4 5"));
    List<Integer> tried = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      NodeId to = ((RepairAction.Copy) planner.planRetry(failed.targets(ONE))).to();
      failed.add(ONE, to, full, 0);
      tried.add(to.number());
    }

    assertThat(tried).containsExactlyInAnyOrder(3, 4, 5, 3, 4, 5);
  }

  @Test
  void aFullReportLeavesOutOtherChunksEachTime() {
    ReplicaDifferences differences = new ReplicaDifferences(NodeId.of(1), ClusterClock.REAL);
    differences.damaged(ONE);
    differences.damaged(TWO);

    assertThat(differences.faulty(1)).containsExactly(ONE);
    assertThat(differences.faulty(1)).containsExactly(TWO);
  }
}
