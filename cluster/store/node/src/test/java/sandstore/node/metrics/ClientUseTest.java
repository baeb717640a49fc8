// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import sandstore.proto.ClusterServiceGrpc;
import sandstore.proto.LatencyReport;
import sandstore.proto.ListRequest;
import sandstore.proto.MetadataServiceGrpc;
import sandstore.proto.ProbeRequest;
import sandstore.wire.NodeId;
import sandstore.wire.server.CallerId;

final class ClientUseTest {
  @Test
  void aProgramAGatewayAndACallerWithoutANameAreClients() {
    NodeId unnamed = CallerId.current();
    assertThat(List.of(NodeId.CLIENT, NodeId.S3, unnamed, NodeId.LAB, NodeId.of(2)))
        .filteredOn(caller -> ClientUse.isClientCall(MetadataServiceGrpc.SERVICE_NAME, caller))
        .containsExactly(NodeId.CLIENT, NodeId.S3, unnamed);
    assertThat(ClientUse.isClientCall(ClusterServiceGrpc.SERVICE_NAME, NodeId.CLIENT)).isFalse();
  }

  @Test
  void theWorkOfAnUnusedClientIsBackground() {
    ListRequest root = ListRequest.newBuilder().setPath("/").build();
    assertThat(
            List.<Object>of(
                root, LatencyReport.getDefaultInstance(), ProbeRequest.getDefaultInstance()))
        .filteredOn(request -> !ClientUse.isBackground(request))
        .containsExactly(root);
  }
}
