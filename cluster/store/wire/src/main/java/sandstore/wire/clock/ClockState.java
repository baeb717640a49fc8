// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.clock;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How the clock runs from one change to the next.
 *
 * @param version grows with each change
 * @param rate cluster time for each unit of real time: 0 if stopped, and at most 1
 * @param realNanos the {@link System#nanoTime} of the change
 * @param clusterNanos the cluster time of the change
 * @param limitNanos the cluster time at which the clock stops by itself, or {@link #NO_LIMIT}
 * @param armed the breakpoints that will stop the clock
 * @param hit the breakpoint that has stopped the clock, if any
 */
public record ClockState(
    long version,
    double rate,
    long realNanos,
    long clusterNanos,
    long limitNanos,
    Set<Breakpoint> armed,
    @Nullable BreakpointHit hit) {
  public static final long NO_LIMIT = Long.MAX_VALUE;

  public ClockState {
    armed = Set.copyOf(armed);
  }

  static ClockState normal(long version, long realNanos, long clusterNanos) {
    return new ClockState(version, 1, realNanos, clusterNanos, NO_LIMIT, Set.of(), null);
  }

  public boolean isStopped() {
    return rate == 0;
  }

  /** Whether the clock is stopped, or only runs up to a limit. */
  public boolean messagesWait() {
    return rate == 0 || limitNanos != NO_LIMIT;
  }

  /** Whether the clock runs at full speed and messages pass. Breakpoints may be armed. */
  public boolean isNormal() {
    return rate == 1 && limitNanos == NO_LIMIT;
  }

  /** The cluster time at a real time. A time before the change counts as the time of the change. */
  long clusterAt(long real) {
    long elapsed = Math.max(0, real - realNanos);
    return Math.min(limitNanos, clusterNanos + (rate == 1 ? elapsed : (long) (elapsed * rate)));
  }

  /** The real time at which a running clock reaches a cluster time. */
  long realAt(long cluster) {
    return realNanos + (long) ((cluster - clusterNanos) / rate);
  }

  /** This state, or the stop that follows it if the limit is reached at that real time. */
  ClockState at(long real) {
    return limitNanos == NO_LIMIT || clusterAt(real) < limitNanos
        ? this
        : new ClockState(version + 1, 0, realAt(limitNanos), limitNanos, NO_LIMIT, armed, null);
  }
}
