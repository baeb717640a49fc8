// SPDX-License-Identifier: Apache-2.0
package sandstore.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.node.metadata.Chunks;
import sandstore.node.metadata.Namespace;
import sandstore.node.placement.PlacementPolicy;
import sandstore.proto.Holding;
import sandstore.proto.Operation;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;

/** A chunk needs two copies. Node1 and node2 have it in zone a, and node3 in zone b. */
final class NodeRemovalCheckTest {
  @ParameterizedTest
  @CsvSource({"spread, 1", "random, 0"})
  void theOnlyCopyOfAZoneIsMissedIfThePlacementUsesZones(String placement, long missed) {
    Namespace namespace = Chunks.file(List.of(List.of(NodeId.of(1), NodeId.of(2), NodeId.of(3))));
    Operation.Builder register = Operation.newBuilder();
    for (int n = 1; n <= 4; n++) {
      register
          .getRegisterNodeBuilder()
          .addRegistrationsBuilder()
          .setNode("node" + n)
          .setZone(n <= 2 ? "a" : "b")
          .getClaimBuilder()
          .setGeneration(1)
          .setIncarnation(1);
    }
    namespace = namespace.apply(register.build(), 3).next();

    assertThat(NodeRemovalCheck.of(namespace, 2, PlacementPolicy.named(placement), SiteMap.NONE))
        .extracting(Holding::getMissed)
        .containsExactly(0L, 0L, missed, 0L);
  }
}
