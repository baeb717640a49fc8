// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.transport;

import io.grpc.Context;
import io.grpc.Deadline;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The deadline of the call that this thread serves. A multiplexed call has no deadline in gRPC's
 * context, because that would need a timer; its caller cancels it.
 */
public final class CallDeadline {
  private static final Context.Key<Deadline> KEY = Context.key("sandstore-deadline");

  private CallDeadline() {}

  /** Returns null if the caller has named no deadline. */
  public static @Nullable Deadline current() {
    Deadline deadline = Context.current().getDeadline();
    return deadline == null ? KEY.get() : deadline;
  }

  /** Returns a task whose deadline is this many nanoseconds after now. */
  public static Runnable after(long nanos, Runnable task) {
    return Context.ROOT.withValue(KEY, Deadline.after(nanos, TimeUnit.NANOSECONDS)).wrap(task);
  }
}
