// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import java.time.Duration;
import java.util.Arrays;
import java.util.OptionalLong;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.shell.view.network.MessageSection;

/** Knows where a timeline has more events than a replay can show one by one. */
final class LoadForecast {
  private static final int EVENTS = 4_000;
  private static final Duration WITHIN = Duration.ofSeconds(4);

  /** The times of the events, without heartbeats, in ascending order. */
  private final long[] nanos;

  /**
   * @param endNanos later events do not count, so a short part of a load keeps the usual burst
   */
  LoadForecast(EventTimeline timeline, long endNanos) {
    nanos =
        timeline
            .after(0)
            .filter(at -> at.receivedNanos() <= endNanos && !MessageSection.isHeartbeat(at.event()))
            .mapToLong(LabEvent::receivedNanos)
            .sorted()
            .toArray();
  }

  /** A time until which load lasts; empty unless it has begun, or begins soon after this event. */
  OptionalLong lastsUntil(LabEvent event) {
    int found = Arrays.binarySearch(nanos, event.receivedNanos());
    int later = (found < 0 ? -found - 1 : found) + EVENTS;
    return later < nanos.length && nanos[later] - event.receivedNanos() < WITHIN.toNanos()
        ? OptionalLong.of(nanos[later])
        : OptionalLong.empty();
  }
}
