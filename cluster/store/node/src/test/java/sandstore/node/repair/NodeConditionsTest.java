// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static sandstore.node.repair.RepairPlannerTest.nodes;

import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sandstore.node.metadata.Chunks;
import sandstore.node.placement.SpreadPlacement;
import sandstore.node.service.Acknowledgements;
import sandstore.proto.ChunkRisks;
import sandstore.proto.Sites;
import sandstore.proto.UnsavedChunks;
import sandstore.wire.NodeId;
import sandstore.wire.SiteGroups;
import sandstore.wire.SiteMap;
import sandstore.wire.member.NodeAbilities;
import sandstore.wire.member.NodeCondition;
import sandstore.wire.member.WriteRule;

/** Crosses each condition of node1 with each part of the store that asks what a node can do. */
final class NodeConditionsTest {
  private static final NodeId NODE = NodeId.of(1);

  private enum Use {
    /** It is one of the nodes that a write needs. */
    WRITE,
    /** A commit lists the new replica that it has confirmed. */
    ACKNOWLEDGE,
    REPAIR_TARGET,
    REPAIR_SOURCE,
    /** Repair does not replace its replica. */
    NOT_REPLACED,
    REBALANCE_TARGET,
    /** Its replica lets another node be removed. */
    ALLOWS_REMOVAL,
    /** Its chunk is not counted as under-replicated. */
    COUNTED,
    /** A chunk that only it has is not counted as unreadable. */
    READABLE
  }

  /** A new condition does not compile until it has a row here. */
  private static Set<Use> expected(NodeCondition condition) {
    return switch (condition) {
      case DEAD, WIPED, PAUSED, STARTING, DISK_FAILING -> Set.of();
      case UNREACHABLE -> Set.of(Use.ACKNOWLEDGE); // the confirmation shows that it is back
      case AWAY -> Set.of(Use.NOT_REPLACED);
      case QUARANTINED, CUT_OFF -> Set.of(Use.REPAIR_SOURCE, Use.READABLE);
      case CLIENT_CUT_OFF ->
          EnumSet.complementOf(EnumSet.of(Use.REPAIR_SOURCE, Use.REBALANCE_TARGET));
      case FSYNC_FAILED, DISK_FULL ->
          EnumSet.complementOf(EnumSet.of(Use.WRITE, Use.REPAIR_TARGET, Use.REBALANCE_TARGET));
      case DRAINING, WITNESS ->
          Set.of(Use.ACKNOWLEDGE, Use.REPAIR_SOURCE, Use.COUNTED, Use.READABLE);
      case JOINING, SLOW, LEARNER -> EnumSet.allOf(Use.class);
    };
  }

  @ParameterizedTest
  @EnumSource(NodeCondition.class)
  void eachPartOfTheStoreRespectsTheCondition(NodeCondition condition) {
    assertThat(Arrays.stream(Use.values()).filter(use -> happens(use, condition)))
        .containsExactlyInAnyOrderElementsOf(expected(condition));
  }

  @Test
  void theCountNamesTheNodesThatChunksDependOn() {
    ChunkRisks only = health(cluster(NodeCondition.QUARANTINED, 3), 1).risks();
    assertThat(only.getUnsavedList())
        .contains(UnsavedChunks.newBuilder().setNode("node1").setChunks(1).build());
    assertThat(only.getNoSpare()).isOne();
    assertThat(health(cluster(NodeCondition.QUARANTINED, 3), 1, 2, 3).risks().getUnsavedList())
        .contains(UnsavedChunks.newBuilder().setNode("node1").build());
    assertThat(health(cluster(NodeCondition.AWAY, 3), 1).risks().getAbsentHoldersList())
        .containsExactly("node1");
    assertThat(health(cluster(NodeCondition.FSYNC_FAILED, 3), 2, 3).blocked().getNoTarget())
        .isOne();
  }

  @Test
  void theLastNodeOfTheSecondDataSiteIsNeededEvenWhileItIsDead() {
    var sites =
        Sites.newBuilder()
            .addNames("site1")
            .addNames("site2")
            .putAllSiteOf(Map.of("node1", "site2", "node2", "site1", "node3", "site1"));
    WriteRule rule = new WriteRule(3, 2, new SiteMap(sites.build()));
    for (NodeCondition condition : List.of(NodeCondition.LEARNER, NodeCondition.DEAD)) {
      assertThat(rule.objectionWithout(NODE, abilities(condition, 3)))
          .hasValue("a write needs two data sites, but only site1 accepts chunks");
      assertThat(rule.objectionWithout(NodeId.of(2), abilities(condition, 3))).isEmpty();
    }
  }

  private static boolean happens(Use use, NodeCondition condition) {
    NodeAvailability four = cluster(condition, 4);
    return switch (use) {
      case WRITE -> new WriteRule(3, 2, SiteMap.NONE).objection(abilities(condition, 2)).isEmpty();
      case ACKNOWLEDGE -> Acknowledgements.listed(abilities(condition, 3)).contains(NODE.name());
      case REPAIR_TARGET -> plan(cluster(condition, 3), 2, 3) instanceof RepairAction.Copy;
      case REPAIR_SOURCE -> plan(four, 1) instanceof RepairAction.Copy;
      case NOT_REPLACED -> plan(four, 1, 2, 3) instanceof RepairAction.Enough;
      case REBALANCE_TARGET ->
          !RebalancePlan.of(Chunks.file(Collections.nCopies(8, nodes(2, 3, 4))), four)
              .moves()
              .isEmpty();
      case ALLOWS_REMOVAL ->
          !cluster(condition, 5)
              .leaving(NodeId.of(4))
              .holdsBack(Chunks.placed(0, 1, nodes(1, 2, 3, 4)).list(), NodeId.of(4), Set.of());
      case COUNTED -> health(four, 1, 2, 3).underReplicated() == 0;
      case READABLE -> health(four, 1).blocked().getNoSource() == 0;
    };
  }

  private static RepairAction plan(NodeAvailability cluster, int... holders) {
    return new RepairPlanner(
            Chunks.placed(0, 1, nodes(holders)),
            new ReportedReplicas.Copies(Set.of(), Set.of()),
            cluster)
        .plan();
  }

  private static ReplicaHealth health(NodeAvailability cluster, int... holders) {
    return new ReplicaHealth(Chunks.file(List.of(nodes(holders))), new ReportedReplicas(), cluster);
  }

  private static Map<NodeId, NodeAbilities> abilities(NodeCondition condition, int size) {
    Map<NodeId, NodeAbilities> all = new TreeMap<>();
    for (int n = 1; n <= size; n++) {
      all.put(NodeId.of(n), NodeAbilities.HEALTHY.withIf(n == 1, condition));
    }
    return all;
  }

  private static NodeAvailability cluster(NodeCondition condition, int size) {
    var all = new TreeMap<NodeId, NodeAvailability.NodeStatus>();
    abilities(condition, size)
        .forEach((node, can) ->
            all.put(node, new NodeAvailability.NodeStatus(node, node.name(), 1L << 40, can)));
    return new NodeAvailability(3, all, Set.of(), new SpreadPlacement(), SiteGroups.NONE);
  }
}
