package sandstore.wire.transport;

import io.grpc.CallOptions;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures how long the lab held a request or its reply. The caller's timeout does not count this
 * time. Thread-safe.
 */
public final class HeldTime {
  private static final CallOptions.Key<HeldTime> KEY = CallOptions.Key.create("held-time");

  private final AtomicLong nanos = new AtomicLong();

  /** Returns options that make a call record its held time here. */
  public CallOptions attachTo(CallOptions options) {
    return options.withOption(KEY, this);
  }

  /** Returns zero if the request was not held, or is still held. */
  public Duration total() {
    return Duration.ofNanos(nanos.get());
  }

  /** Adds to the time that is attached to these options, if there is one. */
  public static void add(CallOptions options, long heldNanos) {
    HeldTime time = options.getOption(KEY);
    if (time != null) {
      time.nanos.addAndGet(heldNanos);
    }
  }
}
