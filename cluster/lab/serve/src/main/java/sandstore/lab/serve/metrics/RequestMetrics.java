package sandstore.lab.serve.metrics;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import sandstore.gateway.s3.S3Handler;
import sandstore.proto.RequestServed;
import sandstore.wire.transport.DurationHistogram;

/** Counts the requests of the S3 server by operation. Thread-safe. */
public final class RequestMetrics {
  private static final List<Integer> STATUSES =
      List.of(200, 400, 403, 404, 409, 412, 499, 500, 501, 503, 507);

  private record Counts(
      DurationHistogram durations, LongAdder bytes, Map<Integer, Long> byStatus) {}

  private final Map<String, Counts> operations = new ConcurrentHashMap<>();

  /** Each series begins at 0, because rate() misses the request with which a series appears. */
  public RequestMetrics() {
    S3Handler.operations().forEach(name -> operations.put(name, zero()));
  }

  private static Counts zero() {
    Map<Integer, Long> byStatus = new ConcurrentSkipListMap<>();
    STATUSES.forEach(status -> byStatus.put(status, 0L));
    return new Counts(new DurationHistogram(), new LongAdder(), byStatus);
  }

  public void add(RequestServed request, long nanos) {
    Counts counts = operations.computeIfAbsent(request.getOperation(), name -> zero());
    counts.durations.add(nanos);
    counts.bytes.add(request.getBytes());
    counts.byStatus.merge(request.getStatus(), 1L, Long::sum);
  }

  void addTo(MetricFamilies page) {
    operations.forEach((name, counts) -> {
      counts.byStatus.forEach((status, count) ->
          page.counter(
              "s3_requests",
              "Answered S3 requests.",
              count.doubleValue(),
              "operation",
              name,
              "status",
              status.toString()));
      page.histogram(counts.durations.snapshot("s3_request").build(), "operation", name);
      page.counter(
          "s3_transferred_bytes",
          "Bytes that the S3 server read from nodes or stored on them.",
          counts.bytes.doubleValue(),
          "operation",
          name);
    });
  }
}
