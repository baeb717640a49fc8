// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import com.google.common.base.Suppliers;
import com.google.common.collect.Comparators;
import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import sandstore.client.Listener;
import sandstore.client.StoreClient;
import sandstore.gateway.auth.AccessKey;
import sandstore.gateway.auth.SignatureV4;
import sandstore.gateway.http.Exchange;
import sandstore.gateway.http.HostNames;
import sandstore.gateway.http.HttpListener;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.s3.S3Backend;
import sandstore.gateway.s3.S3Handler;
import sandstore.lab.certificates.CertificateAuthority;
import sandstore.lab.deploy.Deployment;
import sandstore.lab.deploy.GatewaySecrets;
import sandstore.lab.serve.metrics.GatewayMetrics;
import sandstore.lab.serve.metrics.RequestMetrics;
import sandstore.lab.serve.rest.RestApi;
import sandstore.proto.Failure;
import sandstore.proto.RequestServed;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.TlsCredentials;
import sandstore.wire.standalone.ClusterConnection;
import sandstore.wire.standalone.ClusterFile;

/** S3, {@code /metrics} and {@code /ready} for the cluster of a cluster file, without a lab. */
public final class StandaloneGateway implements AutoCloseable {
  private static final Duration READY_TIMEOUT = Duration.ofSeconds(2);

  private final GatewaySecrets secrets;
  private final ClusterConnection cluster;
  private final StoreClient client;
  private final RequestMetrics requests = new RequestMetrics();
  private final S3Handler s3;
  private final HostNames names;
  private final Instant firstExpiry;
  private final GatewayReadiness readiness;
  private final HttpListener listener;
  private final Supplier<Optional<String>> problem;

  /**
   * Starts to listen: with HTTP on loopback, and with HTTPS elsewhere. It answers to the names in
   * its certificate. The cluster need not be up.
   *
   * @throws IOException if a key or a certificate is missing or invalid, or the port is in use
   */
  public StandaloneGateway(ClusterFile file, InetSocketAddress address) throws IOException {
    secrets = GatewaySecrets.read(file.keys());
    TlsCredentials https = GatewaySecrets.https(file.keys());
    Optional<SSLContext> tls =
        address.getAddress().isLoopbackAddress()
            ? Optional.empty()
            : Optional.of(CertificateAuthority.loadServerContext(https));
    String own =
        address.getAddress().isAnyLocalAddress()
            ? "127.0.0.1"
            : InetAddresses.toUriString(address.getAddress());
    List<String> hosts =
        Stream.concat(Stream.of(own), CertificateAuthority.hosts(https).stream())
            .distinct()
            .toList();
    Instant expiry = file.credentials(Deployment.GATEWAY).expiry();
    firstExpiry = tls.isPresent() ? Comparators.min(expiry, https.expiry()) : expiry;
    readiness = new GatewayReadiness(expiry, file.settings().replicas());
    cluster = new ClusterConnection(file, NodeId.S3, file.credentials(Deployment.GATEWAY));
    client =
        new StoreClient(
            Deployment.GATEWAY.name(), cluster.channels(), cluster::nodes, Listener.NONE);
    s3 =
        new S3Handler(
            new Backend(), List.of(new AccessKey(secrets.accessKey(), secrets.secretKey(), false)));
    // The route needs no key, so its callers must not multiply the calls to the nodes.
    problem =
        Suppliers.memoizeWithExpiration(
            () -> readiness.problem(cluster.askAll(READY_TIMEOUT), Instant.now()),
            Duration.ofSeconds(1));
    CompletableFuture<HostNames> known = new CompletableFuture<>();
    try {
      listener =
          new HttpListener(
              address, tls, RunningServer.SILENCE, exchange -> handle(exchange, known.join()));
    } catch (IOException e) {
      closeClient();
      throw new IOException(
          "cannot listen on port " + address.getPort() + ": " + e.getMessage(), e);
    }
    names = new HostNames(tls.isPresent() ? "https" : "http", hosts, listener.port());
    known.complete(names);
  }

  /** Such as {@code http://127.0.0.1:9000}. */
  public String address() {
    return names.address();
  }

  private void handle(Exchange exchange, HostNames hosts) throws IOException, InterruptedException {
    Optional<String> subdomain = hosts.subdomainForAnyOrigin(exchange);
    boolean forS3 = S3Handler.isSigned(exchange) || !subdomain.orElse("").isEmpty();
    String route = forS3 ? "" : exchange.rawPath();
    boolean own = route.equals("/ready") || route.equals("/metrics");
    if (exchange.hasOversizedHeaders()) {
      S3Handler.refuse(
          exchange,
          S3Error.REQUEST_HEADER_SECTION_TOO_LARGE.because("The headers have more than 32 KiB."));
    } else if (own && !exchange.onlyReads()) {
      RestApi.refuse(exchange.set("allow", "GET, HEAD"), 405, route + " allows only GET and HEAD");
    } else if (route.equals(
        "/ready")) { // probes and scrapers call the address of a pod, not a name
      Optional<String> found = problem.get();
      exchange
          .set("cache-control", "no-store")
          .send(
              found.isEmpty() ? 200 : 503,
              "text/plain",
              (found.orElse("ready") + "\n").getBytes(StandardCharsets.UTF_8));
    } else if (route.equals("/metrics")) {
      serveMetrics(exchange);
    } else if (subdomain.isEmpty()) {
      S3Handler.refuse(
          exchange,
          S3Error.ACCESS_DENIED.because(
              "Host is not a name of this gateway. Deploy again with --gateway-host NAME."));
    } else {
      s3.handle(exchange, subdomain.get(), !hosts.hasOwnOrigin(exchange));
    }
  }

  private void serveMetrics(Exchange exchange) throws IOException, InterruptedException {
    if (SignatureV4.same(
        secrets.metricsToken(),
        exchange.header("authorization").replaceFirst("(?i)^Bearer +", ""))) {
      new GatewayMetrics(cluster, requests, firstExpiry).handle(exchange);
    } else {
      RestApi.refuse(
          exchange.set("www-authenticate", "Bearer"),
          401,
          "send the header Authorization: Bearer KEY, with the metrics-token of gateway.secrets");
    }
  }

  private void closeClient() {
    s3.close();
    client.close();
    cluster.close();
  }

  /** A request that has no answer yet may have happened. */
  @Override
  public void close() {
    listener.close();
    closeClient();
  }

  private final class Backend implements S3Backend {
    @Override
    public StoreClient client() {
      Optional<String> cause = readiness.expired(Instant.now()).flatMap(unused -> problem.get());
      if (cause.isPresent()) {
        throw new DefiniteFailure(Failure.Code.UNREACHABLE, cause.get());
      }
      return client;
    }

    @Override
    public void beforeWrite(String bucket) {
      // The nodes agree on their format themselves.
    }

    @Override
    public void allowAll() {
      // The same.
    }

    @Override
    public void served(RequestServed request, long nanos) {
      requests.add(request, nanos);
    }
  }
}
