package sandstore.lab.serve.metrics;

import com.google.common.collect.Sets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import sandstore.gateway.s3.S3Handler;
import sandstore.proto.RequestServed;
import sandstore.wire.transport.DurationHistogram;

/** Counts the requests of the S3 server by operation. Thread-safe. */
public final class RequestMetrics {
  private static final Set<String> KNOWN = Set.copyOf(S3Handler.operations());
  private static final List<Integer> STATUSES =
      List.of(200, 400, 403, 404, 409, 412, 499, 500, 501, 503, 507);

  private record Counts(
      DurationHistogram durations, LongAdder bytes, Map<Integer, Long> byStatus) {}

  private final Map<String, Counts> operations = new ConcurrentHashMap<>();

  public void add(RequestServed request, long nanos) {
    Counts counts =
        operations.computeIfAbsent(
            request.getOperation(),
            name ->
                new Counts(new DurationHistogram(), new LongAdder(), new ConcurrentHashMap<>()));
    counts.durations.add(nanos);
    counts.bytes.add(request.getBytes());
    counts.byStatus.merge(request.getStatus(), 1L, Long::sum);
  }

  void addTo(MetricFamilies page) {
    // rate() misses the first error of a series that begins with 1.
    for (String name : Sets.union(KNOWN, Set.copyOf(operations.keySet()))) {
      Map<Integer, Long> seen =
          Optional.ofNullable(operations.get(name)).map(Counts::byStatus).orElse(Map.of());
      Map<Integer, Long> byStatus = new TreeMap<>(seen);
      STATUSES.forEach(status -> byStatus.putIfAbsent(status, 0L));
      byStatus.forEach(
          (status, count) ->
              page.counter(
                  "s3_requests",
                  "Answered S3 requests.",
                  count.doubleValue(),
                  "operation",
                  name,
                  "status",
                  status.toString()));
    }
    operations.forEach(
        (name, counts) -> {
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
