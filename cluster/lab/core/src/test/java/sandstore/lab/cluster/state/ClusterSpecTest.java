package sandstore.lab.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.PlacementName;
import sandstore.wire.settings.TopologyKind;

class ClusterSpecTest {
  @Test
  void nodesAreDealtToZonesInTurn() {
    ClusterSpec spec =
        new ClusterSpec(
            TopologyKind.RAFT, 5, 2, 3, "spread", ClusterSpec.DEFAULT_CHUNK_SIZE, "real");
    assertThat(spec.nodeIds().stream().map(spec::zoneOf))
        .containsExactly("zone1", "zone2", "zone1", "zone2", "zone1");
  }

  /** One new file makes a policy: the lab learns of it by name. */
  @Test
  void placementsAreThoseThatTheNodesHave() {
    assertThat(ClusterSpec.PLACEMENTS)
        .startsWith(PlacementName.DEFAULT)
        .hasSizeGreaterThan(1)
        .doesNotHaveDuplicates();
  }

  @Test
  void theDataOfAnotherPlacementIsAnothers() {
    ClusterSpec spread =
        new ClusterSpec(
            TopologyKind.RAFT, 6, 3, 2, "spread", ClusterSpec.DEFAULT_CHUNK_SIZE, "real");
    ClusterSpec random =
        new ClusterSpec(
            TopologyKind.RAFT, 6, 3, 2, "random", ClusterSpec.DEFAULT_CHUNK_SIZE, "real");
    assertThat(spread.fits(spread)).isTrue();
    assertThat(spread.fits(random)).isFalse();
  }

  @Test
  void fiveVoteAtTheMost() {
    ClusterSpec spec = ClusterSpec.withDefaults(TopologyKind.RAFT, 7);
    assertThat(spec.voters()).hasSize(5).doesNotContain(NodeId.of(6));
  }

  @Test
  void usualClustersAreWhatTheTableSays() {
    assertThat(ClusterSpec.withDefaults(TopologyKind.BASIC, 0).describe())
        .isEqualTo("basic of 1 node");
    assertThat(ClusterSpec.withDefaults(TopologyKind.REPLICATED, 0).describe())
        .isEqualTo("replicated of 3 nodes");
    assertThat(ClusterSpec.withDefaults(TopologyKind.RAFT, 5).replicas()).isEqualTo(3);
    assertThat(ClusterSpec.withDefaults(TopologyKind.RAFT, 5).minReplicas()).isEqualTo(2);
    assertThat(ClusterSpec.withDefaults(TopologyKind.RAFT, 1).minReplicas()).isEqualTo(1);
  }

  @Test
  void whatNoClusterCanBeIsRefused() {
    for (List<Object> odd :
        List.<List<Object>>of(
            List.of("raid", 3, 1, 1, "spread", 1 << 20, "real", "there is no topology raid"),
            List.of("basic", 2, 1, 1, "spread", 1 << 20, "real", "basic runs one node, not 2"),
            List.of(
                "replicated",
                1,
                1,
                1,
                "spread",
                1 << 20,
                "real",
                "replicated runs 2 to 5 nodes, not 1"),
            List.of("raft", 16, 1, 1, "spread", 1 << 20, "real", "raft runs 1 to 15 nodes, not 16"),
            List.of("raft", 3, 4, 1, "spread", 1 << 20, "real", "zones must be 1 to 3 here, not 4"),
            List.of(
                "raft", 3, 1, 0, "spread", 1 << 20, "real", "replicas must be 1 to 3 here, not 0"),
            List.of("raft", 3, 1, 1, "chance", 1 << 20, "real", "there is no placement chance"),
            List.of(
                "raft", 3, 1, 1, "spread", 1000, "real", "the chunk size must be 64KiB to 64MiB"),
            List.of("raft", 3, 1, 1, "spread", 1 << 20, "brisk", "there is no pace brisk"))) {
      assertThatThrownBy(() ->
              new ClusterSpec(
                  ClusterSpec.parseTopology((String) odd.get(0)),
                  (int) odd.get(1),
                  (int) odd.get(2),
                  (int) odd.get(3),
                  (String) odd.get(4),
                  (int) odd.get(5),
                  (String) odd.get(6)))
          .isInstanceOf(UsageException.class)
          .hasMessage((String) odd.get(7));
    }
  }
}
