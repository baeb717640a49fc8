package sandstore.lab.serve;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import sandstore.client.StoreClient;
import sandstore.gateway.http.Exchange;
import sandstore.gateway.s3.RequestFaults;
import sandstore.gateway.s3.S3Backend;
import sandstore.lab.Lab;
import sandstore.lab.cluster.clients.S3Access;
import sandstore.lab.serve.edge.OpenRequest;
import sandstore.lab.serve.metrics.RequestMetrics;
import sandstore.proto.Event;
import sandstore.proto.Failure;
import sandstore.proto.RequestServed;
import sandstore.proto.RequestsCounted;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.transport.DaemonThreads;
import sandstore.wire.transport.PeriodicTask;
import sandstore.wire.transport.TokenBucket;

/**
 * Gives the S3 server the cluster that is up, and turns its requests into events and metrics. Slow
 * requests and failures of the store always get an event; the others only up to a rate.
 */
public final class RequestReporter implements S3Backend, S3Endpoint.Requests, AutoCloseable {
  private static final int OK_PER_SECOND = 20;
  private static final int REFUSED_PER_SECOND = 200;

  /**
   * A request is slow if it takes this long, plus the time for its bytes at 5 MB/s, or if it needed
   * a retry.
   */
  private static final long SLOW_MILLIS = 1000;

  private static final long BYTES_PER_MILLI = 5_000;

  private final Lab lab;
  private final RequestMetrics metrics;
  private final Map<String, OpenRequest> open = new ConcurrentHashMap<>();

  /** They get each request, also one that is only counted. */
  private final List<Consumer<RequestServed>> listeners = new CopyOnWriteArrayList<>();

  private final TokenBucket ok = new TokenBucket(OK_PER_SECOND);
  private final TokenBucket refused = new TokenBucket(REFUSED_PER_SECOND);
  private final RequestsCounted.Builder counted = RequestsCounted.newBuilder();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(new DaemonThreads("request-counts"));

  RequestReporter(Lab lab, RequestMetrics metrics) {
    this.lab = lab;
    this.metrics = metrics;
    var unused = PeriodicTask.withFixedDelay(timer, this::tick, 1, 1, TimeUnit.SECONDS);
  }

  private void tick() {
    reportCounts();
    open.values().forEach(OpenRequest::reportIfLate);
  }

  @Override
  public RequestFaults begin(String id, Exchange exchange) {
    OpenRequest request = new OpenRequest(lab.cluster(), id, exchange);
    open.put(id, request);
    return request;
  }

  @Override
  public StoreClient client() {
    return access().client();
  }

  @Override
  public void beforeWrite(String bucket) throws InterruptedException {
    access().writesTo("/" + bucket);
    access().allowObjects();
  }

  @Override
  public void allowAll() throws InterruptedException {
    access().allowAll();
  }

  private S3Access access() {
    return lab.cluster()
        .orElseThrow(() -> new DefiniteFailure(Failure.Code.UNREACHABLE, "no cluster is up"))
        .s3();
  }

  @Override
  public void served(RequestServed request, long nanos) {
    metrics.add(request, nanos);
    long millis = TimeUnit.NANOSECONDS.toMillis(nanos);
    boolean slow =
        request.getRetries() > 0 || millis > SLOW_MILLIS + request.getBytes() / BYTES_PER_MILLI;
    RequestServed timed = request.toBuilder().setTookMillis(millis).setSlow(slow).build();
    listeners.forEach(listener -> listener.accept(timed));
    boolean notable =
        Optional.ofNullable(open.remove(request.getId()))
            .filter(OpenRequest::isNotable)
            .isPresent();
    if (slow
        || notable
        || request.getRepeated()
        || request.getStatus() >= 500
        || !countInstead(request)) {
      report(Event.newBuilder().setRequestServed(timed));
    }
  }

  private synchronized boolean countInstead(RequestServed request) {
    boolean success = request.getStatus() < 400;
    // Clients ask for a missing object before each upload.
    boolean usual =
        success || (request.getStatus() == 404 && request.getOperation().equals("HeadObject"));
    if ((usual ? ok : refused)
        .take(1, usual ? OK_PER_SECOND : REFUSED_PER_SECOND, System.nanoTime())) {
      return false;
    }
    if (success) {
      counted.setOk(counted.getOk() + 1);
    } else {
      counted.setRefused(counted.getRefused() + 1);
    }
    return true;
  }

  private synchronized void reportCounts() {
    if (counted.getOk() + counted.getRefused() > 0) {
      report(Event.newBuilder().setRequestsCounted(counted));
      counted.clear();
    }
  }

  private void report(Event.Builder event) {
    lab.cluster().ifPresent(cluster -> cluster.s3().events().report(event));
  }

  @Override
  public void close() {
    timer.shutdownNow();
    reportCounts();
  }

  /** The S3 requests that have no answer yet. */
  @Override
  public int unanswered() {
    return open.size();
  }

  /** Calls the listener on the server's threads, at the end of each request. */
  @Override
  public void listen(Consumer<RequestServed> listener) {
    listeners.add(listener);
  }

  /** Ends the requests that have no answer yet. The listeners get them shortly afterwards. */
  public void abortUnanswered() {
    open.values().forEach(OpenRequest::abort);
  }
}
