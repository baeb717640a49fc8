package sandstore.node.metrics;

import java.util.concurrent.atomic.LongAdder;
import sandstore.wire.transport.DurationHistogram;

/** Counters of one gRPC method since the node's start. Thread-safe. */
final class CallCounts {
  final String service;
  final String method;
  final LongAdder begun = new LongAdder();
  final LongAdder ended = new LongAdder();
  final LongAdder failed = new LongAdder();
  final LongAdder nanos = new LongAdder();
  final LongAdder bytesIn = new LongAdder();
  final LongAdder bytesOut = new LongAdder();
  final DurationHistogram durations = new DurationHistogram();

  CallCounts(String service, String method) {
    this.service = service;
    this.method = method;
  }

  void end(long tookNanos, boolean ok) {
    ended.increment();
    nanos.add(tookNanos);
    durations.add(tookNanos);
    if (!ok) {
      failed.increment();
    }
  }

  /** Calls that have begun and not ended. */
  long inFlight() {
    return Math.max(0, begun.sum() - ended.sum());
  }
}
