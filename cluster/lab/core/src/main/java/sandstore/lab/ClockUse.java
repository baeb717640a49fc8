// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

/**
 * What a command needs from the cluster's clock, and so what it does while the clock is stopped.
 */
public enum ClockUse {
  /** It needs no message and no timer of the cluster, so it always stays in the foreground. */
  IMMEDIATE,

  /** It may need messages or timers. If it waits while the clock is stopped, it becomes a job. */
  JOB,

  /**
   * It is refused while the clock is stopped or slow. Once it runs, it behaves like {@link #JOB}.
   */
  FULL_SPEED
}
