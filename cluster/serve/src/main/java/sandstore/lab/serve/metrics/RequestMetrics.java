package sandstore.lab.serve.metrics;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import sandstore.proto.RequestServed;
import sandstore.wire.transport.DurationHistogram;

/** Counts the requests of the S3 server by operation. Thread-safe. */
public final class RequestMetrics {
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
    operations.forEach(
        (name, counts) -> {
          page.histogram(counts.durations.snapshot("s3_request").build(), "operation", name);
          page.counter(
              "s3_transferred_bytes",
              "Bytes that the S3 server read from nodes or stored on them.",
              counts.bytes.doubleValue(),
              "operation",
              name);
          counts.byStatus.forEach(
              (status, count) ->
                  page.counter(
                      "s3_requests",
                      "Answered S3 requests.",
                      count.doubleValue(),
                      "operation",
                      name,
                      "status",
                      status.toString()));
        });
  }
}
