// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Optional;
import sandstore.gateway.http.Exchange;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.health.Problem;
import sandstore.lab.health.Problems;
import sandstore.lab.serve.rest.RestApi;

/** The route {@code /ready}. It needs no key, so it reads only the lab's view and calls no node. */
record Readiness(Lab lab) {
  void handle(Exchange exchange) throws IOException {
    if (!exchange.onlyReads()) {
      RestApi.refuse(exchange.set("allow", "GET, HEAD"), 405, "/ready allows only GET and HEAD");
      return;
    }
    Optional<String> problem =
        lab.cluster().map(Readiness::problem).orElse(Optional.of("no cluster is up"));
    exchange
        .set("cache-control", "no-store")
        .send(
            problem.isEmpty() ? 200 : 503,
            "text/plain",
            (problem.orElse("ready") + "\n").getBytes(UTF_8));
  }

  private static Optional<String> problem(Cluster cluster) {
    return Problems.stoppingWrites(cluster.view()).map(Problem::consequence);
  }
}
