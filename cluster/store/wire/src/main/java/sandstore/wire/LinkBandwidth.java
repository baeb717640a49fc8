// SPDX-License-Identifier: Apache-2.0
package sandstore.wire;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import sandstore.wire.clock.ClockRegistration;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.clock.NamedTimer;

/**
 * Makes the chunks of one process wait for the bandwidth between two sites. A chunk waits before
 * its call begins, so no timeout of a node runs meanwhile. Thread-safe.
 */
public final class LinkBandwidth {
  /** A new bandwidth applies after at most one such part of a second. */
  private static final int SLICES_PER_SECOND = 10;

  private final ClusterClock clock;
  private final Supplier<SiteMap> sites;
  private final Map<List<String>, Lock> links = new ConcurrentHashMap<>();

  LinkBandwidth(ClusterClock clock, Supplier<SiteMap> sites) {
    this.clock = clock;
    this.sites = sites;
  }

  /**
   * Waits for the earlier chunks on this link, and then for the time of these bytes. It returns at
   * once within a site, and without a limit.
   *
   * @param spent gets the time of these bytes, in parts
   */
  public void await(NodeId from, NodeId to, long bytes, Consumer<Duration> spent)
      throws InterruptedException {
    SiteMap now = sites.get();
    if (rate() == 0 || !now.areApart(from, to)) {
      return;
    }
    Lock link =
        links.computeIfAbsent(
            List.of(now.siteOf(from), now.siteOf(to)), pair -> new ReentrantLock(true));
    link.lockInterruptibly();
    try {
      long left = bytes;
      long sliceEnd = clock.nanos();
      for (long rate = rate(); left > 0 && rate > 0; rate = rate()) {
        long slice = Math.min(left, rate / SLICES_PER_SECOND + 1);
        Duration time = Duration.ofSeconds(slice).dividedBy(rate);
        spent.accept(time);
        left -= slice;
        sliceEnd += time.toNanos();
        sleepUntil(sliceEnd, to, Duration.ofSeconds(left).dividedBy(rate));
      }
    } finally {
      link.unlock();
    }
  }

  /** Meanwhile, the list of timers has the arrival of the whole chunk. */
  private void sleepUntil(long sliceEnd, NodeId to, Duration rest) throws InterruptedException {
    var arrival =
        new NamedTimer(NamedTimer.Kind.LINK_DELAY, to.name(), "chunk", sliceEnd + rest.toNanos());
    ClockRegistration listed = clock.addTimers(() -> List.of(arrival));
    try {
      for (long wait = clock.realWaitNanos(sliceEnd);
          wait > 0;
          wait = clock.realWaitNanos(sliceEnd)) {
        TimeUnit.NANOSECONDS.sleep(wait);
      }
    } finally {
      listed.close();
    }
  }

  private long rate() {
    return sites.get().proto().getBytesPerSecond();
  }
}
