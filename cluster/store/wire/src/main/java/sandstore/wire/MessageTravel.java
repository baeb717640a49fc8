// SPDX-License-Identifier: Apache-2.0
package sandstore.wire;

import java.time.Duration;
import sandstore.wire.clock.ClockState;
import sandstore.wire.clock.ClusterClock;

/**
 * The way of a message in slow motion. On loopback a message arrives too fast to be seen at any
 * rate, so it gets the latency of a real network. All times are cluster time.
 *
 * @param sentNanos when the message began to wait for the clock
 * @param dueNanos when it arrives, if the clock runs slowly
 * @param routine see {@link ClockWait#ROUTINE}
 */
public record MessageTravel(long sentNanos, long dueNanos, boolean routine) {
  /** The longest travel. A round trip then takes an eighth of the shortest election timeout. */
  public static final Duration MAX_TIME = Duration.ofMillis(30);

  /** The real time in which a user can follow a message, and catch it. */
  private static final Duration VISIBLE_TIME = Duration.ofMillis(1500);

  /** The travel time at a rate. A stopped clock counts as the slowest one. */
  static long nanosAt(double rate) {
    long visible = Math.round(VISIBLE_TIME.toNanos() * Math.max(rate, ClusterClock.MIN_RATE));
    return Math.min(visible, MAX_TIME.toNanos());
  }

  /** Whether the message arrives by itself now. */
  boolean isOver(ClockState clock, long nowNanos) {
    return clock.isNormal() || (nowNanos >= dueNanos && (routine || !clock.messagesWait()));
  }
}
