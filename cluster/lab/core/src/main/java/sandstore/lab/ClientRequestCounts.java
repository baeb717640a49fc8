// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import sandstore.lab.cluster.Cluster;
import sandstore.proto.MetricsResponse;
import sandstore.wire.NodeId;

/** Notices the requests of clients, which reach the nodes without the lab. Not thread-safe. */
final class ClientRequestCounts {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Map<NodeId, Long> counts = new HashMap<>();

  /** Asks the running nodes whether a client has sent a request since the last call. */
  boolean haveChanged(Cluster cluster) throws InterruptedException {
    Map<NodeId, Future<MetricsResponse>> answers = new HashMap<>();
    cluster
        .view()
        .running()
        .forEach(node -> answers.put(node.id(), cluster.calls().metrics(node.id(), TIMEOUT)));
    boolean changed = false;
    for (var answer : answers.entrySet()) {
      try {
        long count = answer.getValue().get().getClientRequests();
        changed |= count != Objects.requireNonNullElse(counts.put(answer.getKey(), count), 0L);
      } catch (ExecutionException noAnswer) {
        // Its next answer includes these requests.
      }
    }
    return changed;
  }
}
