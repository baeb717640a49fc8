package sandstore.lab.serve;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import sandstore.gateway.auth.AccessKey;
import sandstore.gateway.auth.SignedClient;
import sandstore.gateway.http.Exchange;
import sandstore.gateway.http.HostNames;
import sandstore.gateway.http.HttpListener;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.S3Exception;
import sandstore.gateway.s3.S3Handler;
import sandstore.lab.Lab;
import sandstore.lab.LabServer;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.serve.WebPage.Permission;
import sandstore.lab.serve.mcp.McpEndpoint;
import sandstore.lab.serve.metrics.MetricsPage;
import sandstore.lab.serve.metrics.RequestMetrics;
import sandstore.lab.serve.rest.RestApi;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.Consistency;
import sandstore.proto.FileInfo;
import sandstore.proto.StatRequest;
import sandstore.wire.object.ObjectKeys;

/**
 * The server of a lab. It checks host and origin, and passes each request to its interface. A
 * request with a signature of S3 goes to S3, so a bucket may be named {@code api}. Only S3 can
 * admit another origin, by the CORS rules of a bucket.
 */
public final class RunningServer implements LabServer {
  /** What {@code serve all} starts: the interfaces for programs. */
  static final List<String> INTERFACES = List.of("s3", "api", "metrics");

  /** Shorter than the time for which an upload to the store may make no progress. */
  public static final Duration SILENCE = Duration.ofSeconds(15);

  /**
   * Below the ports that systems give to outgoing connections, so that the port is still free at
   * the next start.
   */
  private static final int FIRST_PORT = 19_000;

  private static final int PORTS = 1_000;

  public final ServerSettings settings;
  final ServerBinding binding;
  final Optional<SSLContext> tls;
  private final Lab lab;
  private final Lab store;
  private final Set<String> enabled = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<HostNames> names = new CompletableFuture<>();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final HttpListener listener;
  public final RequestReporter requests;
  private final S3Handler s3;
  private final RestApi api;
  private final MetricsPage metrics;
  private volatile @Nullable McpEndpoint mcp;
  private volatile @Nullable WebPage page;
  private volatile @Nullable RoomServer room;

  RunningServer(Lab lab, ServerBinding binding) throws IOException {
    this.lab = lab;
    this.binding = binding;
    // What a program stores must not go to the cluster of a lesson, unless the lesson serves it.
    store = lab.equals(lab.workspaces().following()) ? lab.workspaces().own() : lab;
    settings = new ServerSettings(store.lifecycle().home().root());
    tls = binding.tls();
    RequestMetrics counts = new RequestMetrics();
    metrics = new MetricsPage(lab, counts);
    listener = listen(binding.port() == null ? settings.port() : binding.port());
    requests = new RequestReporter(store, counts);
    api = new RestApi(lab, store, requests::served);
    s3 = new S3Handler(requests, ServerSettings.PAIRS.stream().map(settings::pair).toList());
    List<String> hosts =
        Stream.concat(binding.names().stream(), Codespace.hostOf(listener.port()).stream())
            .toList();
    names.complete(new HostNames(tls.isPresent() ? "https" : "http", hosts, listener.port()));
    try {
      settings.save(listener.port());
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  private HttpListener listen(int wanted) throws IOException {
    for (int tries = 1; ; tries++) {
      int port = wanted > 0 ? wanted : FIRST_PORT + ThreadLocalRandom.current().nextInt(PORTS);
      try {
        return new HttpListener(
            new InetSocketAddress(binding.address(), port), tls, SILENCE, this::handle);
      } catch (SocketException e) {
        if (wanted > 0 || tries == 20) {
          throw new UsageException(
              "cannot listen on port " + port + ": " + e.getMessage(),
              "name another with --port N; --port 0 takes a free one");
        }
      }
    }
  }

  /** The server of a lab, if it runs. */
  public static Optional<RunningServer> of(Lab lab) {
    return lab.server().get() instanceof RunningServer server
        ? Optional.of(server)
        : Optional.empty();
  }

  /**
   * Serves S3 on a free port of loopback, unless the lab already serves.
   *
   * @throws UsageException if the server cannot start
   */
  public static RunningServer startS3(Lab lab) {
    CommandResult result = lab.run("serve s3 --port 0", reply -> {});
    return of(lab).orElseThrow(() -> new UsageException(result.message(), result.hint()));
  }

  /** The address, with the key pair {@code main}. */
  public S3Endpoint endpoint() {
    AccessKey key = settings.pair("main");
    return new S3Endpoint(URI.create(names().address()), key.id(), key.secret(), requests);
  }

  synchronized void enable(List<String> interfaces) {
    for (String kind : interfaces) {
      if (kind.equals("mcp") && mcp == null) {
        mcp = new McpEndpoint(lab);
      }
      if (kind.equals("web") && page == null) {
        page =
            ServiceLoader.load(WebPage.Factory.class)
                .findFirst()
                .orElseThrow(() -> new UsageException("only the lab's shell has the web page"))
                .start(lab);
      }
      enabled.add(kind);
    }
  }

  private WebPage page() {
    return Objects.requireNonNull(page);
  }

  /** Opens the page to other machines. */
  synchronized RoomServer openRoom(ServerBinding wanted) throws IOException {
    RoomServer open = room;
    if (open == null) {
      enable(List.of("web"));
      open = new RoomServer(lab, wanted, settings, page());
      room = open;
    } else if (!open.binding.equals(wanted)) {
      throw new UsageException(
          "the page is open at " + open.address() + " with other options", "serve stop first");
    }
    return open;
  }

  /** A client of this server, with the key pair {@code main}. */
  public SignedClient client() {
    return new SignedClient(names().address(), settings.pair("main"), tls);
  }

  public HostNames names() {
    return names.join();
  }

  private void handle(Exchange exchange) throws IOException, InterruptedException {
    Optional<String> subdomain = names().subdomainForAnyOrigin(exchange);
    boolean foreign = !names().hasOwnOrigin(exchange);
    String path = exchange.rawPath();
    String kind =
        S3Handler.isSigned(exchange) || !subdomain.orElse("").isEmpty() ? "s3" : interfaceOf(path);
    if (exchange.hasOversizedHeaders()) {
      refuse(
          exchange,
          kind,
          S3Error.REQUEST_HEADER_SECTION_TOO_LARGE.because("The headers have more than 32 KiB."));
    } else if (subdomain.isEmpty() || (foreign && !kind.equals("s3"))) {
      refuse(
          exchange,
          kind,
          S3Error.ACCESS_DENIED.because(
              "Host or Origin is not a name of this server. Start it with --host NAME."));
    } else if (kind.equals("ready")) {
      new Readiness(store).handle(exchange);
    } else if (!enabled.contains(kind)) {
      refuse(
          exchange,
          kind,
          S3Error.ACCESS_DENIED.because("This interface is off. In the lab, type: serve " + kind));
    } else {
      Runnable endUse = lab.beginUse();
      try {
        if (kind.equals("s3")) {
          s3.handle(exchange, subdomain.get(), foreign);
        } else {
          handleWithToken(exchange, kind);
        }
      } finally {
        endUse.run();
      }
    }
  }

  private static String interfaceOf(String path) {
    if (path.equals("/metrics") || path.equals("/mcp") || path.equals("/ready")) {
      return path.substring(1);
    }
    return (path + "/").startsWith("/web/") ? "web" : RestApi.serves(path) ? "api" : "s3";
  }

  private void handleWithToken(Exchange exchange, String kind)
      throws IOException, InterruptedException {
    String token = settings.tokenOf(exchange);
    if (kind.equals("web")) {
      boolean act = token.equals("web") && exchange.isLocal();
      page()
          .handle(
              exchange,
              act
                  ? Permission.ACT
                  : token.equals("web-reader") ? Permission.LOOK : Permission.NONE);
    } else if (token.isEmpty()) {
      RestApi.refuse(
          exchange.set("www-authenticate", "Bearer"),
          401,
          "send the header Authorization: Bearer KEY; serve " + kind + " prints the key");
    } else if (!token.startsWith(kind) && !(kind.equals("metrics") && token.startsWith("api"))) {
      RestApi.refuse(exchange, 403, "this key is only for /" + token.replaceFirst("-.*", ""));
    } else if (kind.equals("metrics") && !exchange.onlyReads()) {
      RestApi.refuse(exchange.set("allow", "GET, HEAD"), 405, "/metrics allows only GET and HEAD");
    } else if (kind.equals("metrics")) {
      metrics.handle(exchange);
    } else if (kind.equals("mcp")) {
      Objects.requireNonNull(mcp).handle(exchange, token.equals("mcp-act"));
    } else {
      api.handle(exchange, !token.equals("api"));
    }
  }

  private static void refuse(Exchange exchange, String kind, S3Exception error) throws IOException {
    if (kind.equals("s3")) {
      S3Handler.refuse(exchange, error);
    } else {
      RestApi.refuse(exchange, error.status(), error.sentence());
    }
  }

  @Override
  public Map<String, String> addresses() {
    Map<String, String> addresses = new LinkedHashMap<>();
    Stream.concat(INTERFACES.stream(), Stream.of("mcp", "web"))
        .filter(enabled::contains)
        .forEach(
            kind -> addresses.put(kind, names().address() + (kind.equals("s3") ? "" : "/" + kind)));
    if (room != null) {
      addresses.put("room", room.address());
    }
    return addresses;
  }

  @Override
  public List<String> status() {
    List<String> lines = new ArrayList<>();
    addresses().forEach((kind, address) -> lines.add("serving " + kind + " at " + address));
    store
        .cluster()
        .flatMap(RunningServer::uploads)
        .filter(folder -> folder.getFilesBelow() > 0)
        .ifPresent(folder ->
            lines.add(
                "unfinished S3 uploads: %s of the files above (%s); rm -r /%%uploads deletes them"
                    .formatted(folder.getFilesBelow(), ByteSizes.of(folder.getBytesBelow()))));
    return lines;
  }

  /** The folder of uploads, as the leader has it. No fault or hold applies to this call. */
  private static Optional<FileInfo> uploads(Cluster cluster) {
    var request =
        StatRequest.newBuilder()
            .setPath(ObjectKeys.UPLOADS)
            .setConsistency(Consistency.STALE)
            .build();
    try {
      return cluster
          .view()
          .leader()
          .map(leader ->
              cluster.calls().metadata(leader.id(), Duration.ofSeconds(2)).stat(request).getInfo());
    } catch (StatusRuntimeException noFolderOrNoAnswer) {
      return Optional.empty();
    }
  }

  void awaitStop() throws InterruptedException {
    stopped.await();
  }

  @Override
  public void close() {
    lab.server().compareAndSet(this, null);
    listener.close();
    s3.close();
    requests.close();
    if (room != null) {
      room.close();
    }
    if (page != null) {
      page.close();
    }
    if (mcp != null) {
      mcp.close();
    }
    stopped.countDown();
  }
}
