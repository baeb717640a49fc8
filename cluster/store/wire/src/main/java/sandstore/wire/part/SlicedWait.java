// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.part;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import sandstore.wire.clock.RealTime;

/**
 * Waits in slices, so that a pause of this process does not count against the one that it waits
 * for.
 */
@RealTime("a program answers also while the clock is stopped")
public final class SlicedWait {
  private static final long SLICE_MILLIS = 20;

  private SlicedWait() {}

  /** Like {@link Future#get(long, TimeUnit)}. It runs the action after each slice. */
  public static <T> T get(Future<T> future, Duration limit, Runnable meanwhile)
      throws InterruptedException, ExecutionException, TimeoutException {
    for (long waited = SLICE_MILLIS; ; waited += SLICE_MILLIS) {
      try {
        return future.get(SLICE_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        meanwhile.run();
        if (waited >= limit.toMillis()) {
          throw e;
        }
      }
    }
  }
}
