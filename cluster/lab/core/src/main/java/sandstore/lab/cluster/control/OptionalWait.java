// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.control;

import java.time.Duration;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;
import sandstore.lab.event.EventFeed;
import sandstore.lab.view.ClusterView;

/** A wait whose timeout is harmless. For all others, use {@link EventFeed#awaitOrFail}. */
public final class OptionalWait {
  private OptionalWait() {}

  /**
   * Waits until the view satisfies the condition, or the time is over.
   *
   * @param otherwise why the caller can continue after a timeout; it is logged then
   */
  public static void await(
      EventFeed feed, Predicate<ClusterView> condition, Duration atMost, String otherwise)
      throws InterruptedException {
    if (!feed.await(condition, atMost)) {
      LoggerFactory.getLogger(OptionalWait.class)
          .debug("waited {} ms; {}", atMost.toMillis(), otherwise);
    }
  }
}
