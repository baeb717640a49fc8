// SPDX-License-Identifier: Apache-2.0
package sandstore.node.raft;

import com.alipay.sofa.jraft.core.Scheduler;
import com.alipay.sofa.jraft.util.SPI;
import com.alipay.sofa.jraft.util.timer.DefaultRaftTimerFactory;
import com.alipay.sofa.jraft.util.timer.Timer;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/**
 * Gives JRaft timers on the cluster's clock. JRaft's service loader chooses this class by its
 * priority. A JVM has one factory but may run several nodes. A node asks for its timers only in
 * {@code init}, so the thread that calls it hands them over.
 */
@SPI(priority = 100)
public final class ClockTimerFactory extends DefaultRaftTimerFactory {
  private static final ThreadLocal<RaftTimers> STARTING = new ThreadLocal<>();

  /** Runs the {@code init} of a node, which gets these timers, and returns its result. */
  static boolean init(RaftTimers timers, BooleanSupplier init) {
    STARTING.set(timers);
    try {
      return init.getAsBoolean();
    } finally {
      STARTING.remove();
    }
  }

  private static RaftTimers timers() {
    return Objects.requireNonNull(STARTING.get(), "JRaft asks for a timer outside init");
  }

  @Override
  public Timer getElectionTimer(boolean shared, String name) {
    return timers().disabled;
  }

  @Override
  public Timer getVoteTimer(boolean shared, String name) {
    return timers().vote;
  }

  @Override
  public Timer getStepDownTimer(boolean shared, String name) {
    return timers().stepDown;
  }

  @Override
  public Timer getSnapshotTimer(boolean shared, String name) {
    return timers().disabled;
  }

  @Override
  public Scheduler getRaftScheduler(boolean shared, int threads, String name) {
    return timers();
  }
}
