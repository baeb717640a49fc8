// SPDX-License-Identifier: Apache-2.0
package sandstore.leaderless;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import java.util.Set;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import sandstore.wire.NodeId;

final class HashRingTest {
  private final HashRing ring = new HashRing(QuorumRules.defaults(5, 3));
  private final HashRing larger = new HashRing(QuorumRules.defaults(6, 3));

  /** Homes depend on these places. */
  @Test
  void aKeyKeepsItsReplicasInEachBuild() {
    assertThat(NodeId.names(ring.replicas("/cart"))).containsExactly("node5", "node2", "node3");
    assertThat(NodeId.names(ring.replicas("/b"))).containsExactly("node1", "node3", "node5");
  }

  @Test
  void oneMoreNodeTakesItsComputedShareAndMovesNoOtherCopy() {
    int keys = 20_000;
    int taken = 0;
    for (int i = 0; i < keys; i++) {
      Set<NodeId> added =
          Sets.difference(Set.copyOf(larger.replicas("/" + i)), Set.copyOf(ring.replicas("/" + i)));
      assertThat(added).isSubsetOf(Set.of(NodeId.of(6)));
      taken += added.size();
    }
    assertThat((double) taken / keys)
        .isCloseTo(larger.share(replicas -> replicas.contains(NodeId.of(6))), Offset.offset(0.02));
  }
}
