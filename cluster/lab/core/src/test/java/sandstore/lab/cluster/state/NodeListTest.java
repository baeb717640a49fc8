package sandstore.lab.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.wire.NodeId;
import sandstore.wire.settings.TopologyKind;

class NodeListTest {
  @TempDir Path folder;

  @Test
  void sevenNodesHaveFiveVotersAndTwoLearners() {
    NodeList nodeList = NodeList.of(ClusterSpec.withDefaults(TopologyKind.RAFT, 7));
    assertThat(nodeList.nodes()).hasSize(7);
    assertThat(nodeList.voters()).hasSize(5).doesNotContain(NodeId.of(6), NodeId.of(7));
  }

  @Test
  void aHomeGoesOnWithThePresentMembers() throws Exception {
    Path file = folder.resolve("cluster.properties");
    ClusterStateFile stateFile =
        new ClusterStateFile(
            () -> file, StoredCluster.fresh(ClusterSpec.withDefaults(TopologyKind.RAFT, 3)));
    stateFile.change(
        r -> r.with(NodeId.of(6), new NodeList.Member("zone6", 1, false, false, false)));
    stateFile.change(r -> r.without(NodeId.of(1)));
    stateFile.change(r -> r.changed(NodeId.of(2), NodeList.Member::asWiped));

    StoredCluster read = StoredCluster.read(file).orElseThrow();
    assertThat(read.nodeList()).isEqualTo(stateFile.nodeList());
    assertThat(read.spec()).isEqualTo(ClusterSpec.withDefaults(TopologyKind.RAFT, 3));
    assertThat(read.nodeList().nodes()).containsExactly(NodeId.of(2), NodeId.of(3), NodeId.of(6));
    assertThat(read.nodeList().wiped()).containsExactly(NodeId.of(2));
  }

  @Test
  void aNewNodeStandsWhereItDoesMostGood() {
    assertThat(NodeList.of(ClusterSpec.withDefaults(TopologyKind.RAFT, 3)).zoneForNew(NodeId.of(4)))
        .isEqualTo("zone4");
    NodeList two =
        NodeList.of(new ClusterSpec(TopologyKind.RAFT, 5, 2, 3, "spread", 8 << 20, "real"));
    assertThat(two.zoneForNew(NodeId.of(6))).isEqualTo("zone2");
  }
}
