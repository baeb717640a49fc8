package sandstore.gateway.s3;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.gateway.auth.AccessKey;
import sandstore.gateway.auth.Payload;
import sandstore.gateway.auth.SignedRequest;
import sandstore.gateway.http.Exchange;
import sandstore.gateway.http.RequestIds;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.S3Exception;
import sandstore.gateway.protocol.XmlWriter;
import sandstore.proto.RequestServed;
import sandstore.wire.StoreException;
import sandstore.wire.clock.RealTime;
import sandstore.wire.transport.DaemonThreads;
import sandstore.wire.transport.ShortText;

/** Answers the requests of S3 clients, and reports each one. Thread-safe. */
@RealTime("signatures, ages of uploads and the waits of outside clients")
public final class S3Handler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(S3Handler.class);

  /**
   * How long the store may make no progress, by default. Clients wait 30 s or more for an answer.
   */
  public static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** Further requests wait, so that the number of threads and small buffers is limited. */
  private static final int MAX_RUNNING = 64;

  private static final int MAX_WAIT_SECONDS = 20;
  private static final int MAX_KEY_IN_EVENT = 300;

  private final S3Backend backend;
  private final List<AccessKey> keys;
  private final Semaphore running = new Semaphore(MAX_RUNNING, true);
  private final CopyLimit copies = new CopyLimit();
  private final RetryCache retries = new RetryCache();
  private final S3Routes routes;
  private final ScheduledExecutorService timer =
      Executors.newScheduledThreadPool(2, new DaemonThreads("s3-timer"));

  public S3Handler(S3Backend backend, List<AccessKey> keys) {
    this(backend, keys, UploadCompletion.MIN_PART_BYTES);
  }

  /** Accepts parts of uploads from this size on, instead of S3's 5 MiB. */
  public S3Handler(S3Backend backend, List<AccessKey> keys, long minPartBytes) {
    this.routes = new S3Routes(retries, minPartBytes);
    this.backend = backend;
    this.keys = List.copyOf(keys);
  }

  /** The names of all operations, sorted. */
  public static List<String> operations() {
    return new S3Routes(new RetryCache(), UploadCompletion.MIN_PART_BYTES).names();
  }

  /** Whether a request carries a signature of S3, right or wrong. */
  public static boolean isSigned(Exchange exchange) {
    return exchange.header("authorization").startsWith("AWS")
        || exchange.rawQuery().contains("X-Amz-Algorithm=")
        || exchange.rawQuery().contains("AWSAccessKeyId=");
  }

  /** Sends an error to a request that does not reach a handler. */
  public static void refuse(Exchange exchange, S3Exception error) throws IOException {
    exchange.send(error.status(), XmlWriter.TYPE, S3Response.of(error, "").body());
  }

  /** Answers a request. If it has an origin, that counts as foreign. */
  public void handle(Exchange exchange, String subdomain) throws IOException {
    handle(exchange, subdomain, !exchange.header("origin").isEmpty());
  }

  /**
   * Answers one request.
   *
   * @param subdomain the bucket in the host name; empty for path style
   * @param foreign whether it comes from a page of another origin, and so needs a CORS rule
   */
  public void handle(Exchange exchange, String subdomain, boolean foreign) throws IOException {
    long began = System.nanoTime();
    String id = RequestIds.next();
    var event =
        RequestServed.newBuilder()
            .setId(id)
            .setOperation("Request")
            .setWrites(!exchange.onlyReads() && !CrossOrigin.isPreflight(exchange));
    RequestFaults faults = backend.begin(id, exchange);
    exchange.setFaults(faults);
    exchange.set("x-amz-request-id", id);
    exchange.onSilence(
        400,
        XmlWriter.TYPE,
        () -> S3Response.of(Payload.unreadable(new SocketTimeoutException()), id).body());
    ResponseSender sender = new ResponseSender(exchange, timer);
    S3Response response;
    try {
      response = answer(exchange, subdomain, foreign, sender, faults, event);
    } catch (IOException | InterruptedException | RuntimeException e) {
      S3Exception error = translate(e, event);
      event.setError(error.code()).setUnknown(!error.isDefinite());
      event.setReason(ShortText.within(MAX_KEY_IN_EVENT, error.sentence(), ShortText::utf8));
      response = S3Response.of(error, id);
    } finally {
      sender.stop();
    }
    try {
      faults.beforeAnswer(response.xml().length());
    } finally {
      faults.describe(event.setStatus(response.status()));
      backend.served(event.build(), System.nanoTime() - began);
    }
    sender.send(
        faults.hidesError()
            ? new S3Response(200, Map.of(), response.xml(), response.error())
            : response);
  }

  private static S3Exception translate(Exception e, RequestServed.Builder event) {
    if (e instanceof S3Exception error) {
      return error;
    }
    if (e instanceof InterruptedException) {
      return S3Error.SERVICE_UNAVAILABLE.unknown("the server stopped.");
    }
    if (e instanceof IOException broken) {
      return Payload.unreadable(broken);
    }
    if (e instanceof StoreException failure) {

      if (event.getProblemsCount() == 0) {
        event.addProblems(failure.failure().getMessage());
      }
      return S3Exception.of(failure);
    }
    LOG.error("request {} failed", event.getId(), e);

    return S3Error.INTERNAL_ERROR.unknown("the log of the lab has the details.");
  }

  private S3Response answer(
      Exchange exchange,
      String subdomain,
      boolean foreign,
      ResponseSender sender,
      RequestFaults faults,
      RequestServed.Builder event)
      throws IOException, InterruptedException {
    S3Target address = S3Target.parse(subdomain, exchange.rawPath(), exchange.rawQuery());
    S3Routes.Route route = routes.find(exchange, address);
    describe(event.setOperation(route.name()), address);
    if (CrossOrigin.isPreflight(exchange) || !exchange.header("origin").isEmpty()) {
      CrossOrigin.admit(exchange, address, backend.client().objects(faults.timeout()), foreign);
    }
    if (CrossOrigin.isPreflight(exchange)) {
      faults.beforeRequest(route.name(), address.name());
      return S3Response.OK;
    }
    FormUpload form =
        route.name().equals(FormUpload.OPERATION)
            ? FormUpload.read(exchange, address.bucket())
            : null;
    S3Target target = form == null ? address : new S3Target(address.bucket(), form.key(), Map.of());
    describe(event, target);
    SignedRequest signed =
        form == null
            ? new SignedRequest(exchange, subdomain, target.query(), keys, Instant.now())
            : new SignedRequest(exchange, form.fields(), form.file(), keys, Instant.now());
    exchange.trustSender();
    faults.beforeRequest(route.name(), target.name());
    S3Error.ACCESS_DENIED.unless(
        exchange.onlyReads() || !signed.key().readOnly(), "This access key is read-only.");
    S3Request request =
        new S3Request(exchange, target, signed, backend, sender, copies, faults.timeout());
    if (form != null) {
      form.applyTo(request);
    }
    return run(request, route, faults.usesRetryCache(), event);
  }

  private static void describe(RequestServed.Builder event, S3Target target) {
    event.setKey(ShortText.within(MAX_KEY_IN_EVENT, target.name(), ShortText::utf8));
  }

  private S3Response run(
      S3Request request, S3Routes.Route route, boolean usesRetryCache, RequestServed.Builder event)
      throws IOException, InterruptedException {
    Exchange exchange = request.exchange;
    S3Target target = request.target;
    MissingFeatures.refuseOptions(request);
    if (!exchange.onlyReads()) {
      backend.beforeWrite(target.bucket());
    }
    S3Error.SLOW_DOWN.unless(
        running.getQueueLength() < 2 * MAX_RUNNING
            && running.tryAcquire(MAX_WAIT_SECONDS, TimeUnit.SECONDS),
        "The server is busy with 64 other requests. This attempt changed nothing.");
    try {
      request.reserveForDocuments(route.name());
      String invocation = exchange.header("amz-sdk-invocation-id");
      // The list of parts identifies a completion, also without an invocation id.
      if (invocation.isEmpty()
          || !usesRetryCache
          || exchange.onlyReads()
          || route.name().equals("CompleteMultipartUpload")) {
        return route.action().run(request);
      }
      String id =
          String.join(
              "\n",
              request.signed.key().id(),
              invocation,
              route.name(),
              target.bucket(),
              target.key(),
              exchange.rawQuery());
      return retries.once(id, request, route.action());
    } finally {
      request.memory.close();
      running.release();
      request.objects.trace().describe(event.setRepeated(request.repeated));
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
