// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import sandstore.proto.HelloResponse;
import sandstore.wire.NodeId;

final class GatewayReadinessTest {
  private static final Instant NODE_EXPIRY = Instant.parse("2030-01-01T00:00:00Z");
  private static final Instant OWN_EXPIRY = Instant.parse("2031-01-01T00:00:00Z");

  @Test
  void anExpiredCertificateIsNamedInsteadOfTheLeader() {
    GatewayReadiness readiness = new GatewayReadiness(OWN_EXPIRY, 1);
    var leader =
        HelloResponse.newBuilder()
            .setLeads(true)
            .setReady(true)
            .setCertificateExpiryMillis(NODE_EXPIRY.toEpochMilli())
            .build();
    assertThat(readiness.problem(Map.of(NodeId.of(1), leader), OWN_EXPIRY.plusSeconds(1)))
        .isEmpty();
    assertThat(readiness.problem(Map.of(), Instant.EPOCH)).contains("no leader answers");
    assertThat(readiness.problem(Map.of(), NODE_EXPIRY.plusSeconds(1)).orElseThrow())
        .startsWith("the certificate of node1 expired at 2030");
    assertThat(readiness.problem(Map.of(), OWN_EXPIRY.plusSeconds(1)).orElseThrow())
        .startsWith("the certificate of gateway expired at 2031");
  }

  @Test
  void theCertificateOfARemovedNodeIsNotBlamed() {
    GatewayReadiness readiness = new GatewayReadiness(OWN_EXPIRY, 1);
    var removed =
        HelloResponse.newBuilder().setCertificateExpiryMillis(NODE_EXPIRY.toEpochMilli()).build();
    var leader =
        HelloResponse.newBuilder()
            .setLeads(true)
            .setReady(true)
            .addRemoved("node2")
            .setCertificateExpiryMillis(OWN_EXPIRY.toEpochMilli())
            .build();
    assertThat(
            readiness.problem(Map.of(NodeId.of(1), leader, NodeId.of(2), removed), Instant.EPOCH))
        .isEmpty();
    assertThat(readiness.expired(NODE_EXPIRY.plusSeconds(1))).isEmpty();
  }
}
