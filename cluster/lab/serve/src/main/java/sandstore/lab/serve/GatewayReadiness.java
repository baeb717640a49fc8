// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import sandstore.lab.deploy.Deployment;
import sandstore.proto.HelloResponse;
import sandstore.wire.NodeId;
import sandstore.wire.standalone.Hellos;

/** Finds out why {@code lab gateway} cannot serve. Thread-safe. */
final class GatewayReadiness {
  private final Instant ownExpiry;
  private final int neededNodes;

  /** From the latest answer of each node. A node with an expired certificate no longer answers. */
  private final Map<NodeId, Instant> nodeExpiries = new ConcurrentSkipListMap<>();

  GatewayReadiness(Instant ownExpiry, int replicas) {
    this.ownExpiry = ownExpiry;
    this.neededNodes = Math.min(2, replicas);
  }

  /** Empty if the answers show a working cluster. Open connections outlast a certificate. */
  Optional<String> problem(Map<NodeId, HelloResponse> answers, Instant now) {
    answers.forEach((node, hello) ->
        nodeExpiries.put(node, Instant.ofEpochMilli(hello.getCertificateExpiryMillis())));
    Hellos.leader(answers)
        .ifPresent(leader ->
            leader
                .getValue()
                .getRemovedList()
                .forEach(name -> nodeExpiries.remove(new NodeId(name))));
    boolean led = Hellos.leader(answers).isPresent();
    if (led && answers.values().stream().filter(HelloResponse::getReady).count() >= neededNodes) {
      return Optional.empty();
    }
    return expired(now)
        .or(() ->
            Optional.of(led ? "too few nodes are ready to store a chunk" : "no leader answers"));
  }

  /** Names a certificate that has expired, and the remedy. */
  Optional<String> expired(Instant now) {
    return Stream.concat(
            Stream.of(Map.entry(Deployment.GATEWAY, ownExpiry)), nodeExpiries.entrySet().stream())
        .filter(expiry -> expiry.getValue().isBefore(now))
        .findFirst()
        .map(expiry ->
            "the certificate of %s expired at %s; renew it with certs DIR --renew all, deploy again, and restart %s"
                .formatted(expiry.getKey(), expiry.getValue(), expiry.getKey()));
  }
}
