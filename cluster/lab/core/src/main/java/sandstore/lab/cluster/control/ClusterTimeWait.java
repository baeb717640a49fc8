// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.control;

import java.time.Duration;
import java.util.function.Predicate;
import sandstore.lab.event.EventFeed;
import sandstore.lab.view.ClusterView;
import sandstore.wire.clock.ClusterClock;

/**
 * Waits for work of the cluster. Its limits are in cluster time, so a stopped clock causes no
 * timeout.
 */
public record ClusterTimeWait(EventFeed feed, ClusterClock clock) {
  /** Returns whether the view has satisfied the condition in time. */
  public boolean await(Predicate<ClusterView> condition, Duration within)
      throws InterruptedException {
    return clock.await(within.toNanos(), nanos -> feed.await(condition, Duration.ofNanos(nanos)));
  }
}
