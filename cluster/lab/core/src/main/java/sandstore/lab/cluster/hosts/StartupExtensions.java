// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.hosts;

import java.time.Duration;

/**
 * Decides whether {@code up} waits longer after a timeout in which no node reported its state.
 *
 * <p>Processor time is then the only sign of progress. A node on an overloaded machine gets about
 * as little of it as a stuck node needs for its timers. So a small amount extends the wait only a
 * few times.
 */
final class StartupExtensions {

  /** A node that has used this much processor time without starting is stuck. */
  static final Duration MAX_CPU_TIME = Duration.ofMinutes(2);

  /** With less processor time than this during a timeout, the nodes make no progress. */
  private static final Duration MIN_CPU_TIME = Duration.ofMillis(200);

  private static final int MAX_SLOW_EXTENSIONS = 4;

  private final Duration timeout;
  private final int startingNodes;
  private int slowExtensions;

  /** Begins a wait for this many nodes. */
  StartupExtensions(Duration timeout, int startingNodes) {
    this.timeout = timeout;
    this.startingNodes = startingNodes;
  }

  /**
   * Returns whether to wait for one more timeout.
   *
   * @param cpuBefore the total processor time of the starting nodes when the timeout began
   * @param cpuAfter the same when it ended
   */
  boolean extend(Duration cpuBefore, Duration cpuAfter) {
    Duration used = cpuAfter.minus(cpuBefore);
    if (used.compareTo(MIN_CPU_TIME) < 0
        || cpuBefore.compareTo(MAX_CPU_TIME.multipliedBy(startingNodes)) >= 0) {
      return false;
    }
    boolean slow = used.compareTo(timeout.dividedBy(10)) < 0;
    return !slow || slowExtensions++ < MAX_SLOW_EXTENSIONS;
  }
}
