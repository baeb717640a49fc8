// SPDX-License-Identifier: Apache-2.0
/**
 * The clock of a cluster, which the lab can stop and slow down. It never jumps, runs backwards or
 * runs fast.
 *
 * <p>Each process of a local cluster maps the same {@link sandstore.wire.clock.ClockFile}, and
 * computes the cluster time from it and from the machine's monotonic clock. So a stop takes effect
 * in all processes at once, even in one that is paused, and it needs no message.
 *
 * <p>Because the clock never runs fast, a timer needs no notice of a change. It waits for its
 * remaining time, reads the clock, and waits again if it is not yet due.
 *
 * <p>Timeouts and timers of the protocols use {@link sandstore.wire.clock.ClusterClock}. Code that
 * must continue during a stop is marked with {@link sandstore.wire.clock.RealTime}.
 */
@NullMarked
package sandstore.wire.clock;

import org.jspecify.annotations.NullMarked;
