// SPDX-License-Identifier: Apache-2.0
/**
 * The lab's side of the cluster's clock. {@link sandstore.lab.cluster.clock.ClockControl} stops and
 * runs it, and sets breakpoints. {@link sandstore.lab.cluster.clock.ClockStepper} makes single
 * steps. Each change becomes an event, also one that a node made at a breakpoint.
 */
@NullMarked
package sandstore.lab.cluster.clock;

import org.jspecify.annotations.NullMarked;
