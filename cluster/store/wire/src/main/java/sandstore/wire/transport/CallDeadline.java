// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.transport;

import com.google.common.primitives.Longs;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Metadata;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import sandstore.wire.clock.ClusterClock;

/**
 * Deadlines of calls in cluster time. gRPC would enforce a deadline in real time, and needs a timer
 * for it. So the server only learns the remaining time from a header, and the caller cancels the
 * call.
 */
public final class CallDeadline {
  /** By how much two results of {@link #dueNanos} can differ. */
  public static final long PRECISION_NANOS = 50_000;

  private static final int MAX_READINGS = 5;
  private static final Context.Key<Deadline> KEY = Context.key("sandstore-deadline");

  private CallDeadline() {}

  /** The deadline of the call that this thread serves; null if the caller has named none. */
  public static @Nullable Deadline current() {
    Deadline deadline = Context.current().getDeadline();
    return deadline == null ? KEY.get() : deadline;
  }

  /** Returns a deadline whose remaining time follows the clock. */
  public static Deadline after(ClusterClock clock, long nanos) {
    if (!clock.isControllable()) {
      return Deadline.after(nanos, TimeUnit.NANOSECONDS);
    }
    return Deadline.after(
        nanos,
        TimeUnit.NANOSECONDS,
        new Deadline.Ticker() {
          @Override
          public long nanoTime() {
            return clock.nanos();
          }
        });
  }

  /**
   * The cluster time of a deadline, at most {@link #PRECISION_NANOS} late. A deadline reveals only
   * its remaining time, so the reading is repeated if the thread was descheduled during it.
   */
  public static long dueNanos(Deadline deadline, ClusterClock clock) {
    for (int readings = 1; ; readings++) {
      long before = clock.nanos();
      long remaining = deadline.timeRemaining(TimeUnit.NANOSECONDS);
      long after = clock.nanos();
      if (after - before <= PRECISION_NANOS || readings == MAX_READINGS) {
        return after + remaining;
      }
    }
  }

  /** Adds the deadline of {@link Headers#TIMEOUT} to a context, if the header has a number. */
  public static Context addTo(Context context, Metadata headers, ClusterClock clock) {
    String header = headers.get(Headers.TIMEOUT);
    Long nanos = header == null ? null : Longs.tryParse(header);
    return nanos == null ? context : context.withValue(KEY, after(clock, nanos));
  }
}
