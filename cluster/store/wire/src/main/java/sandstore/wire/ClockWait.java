// SPDX-License-Identifier: Apache-2.0
package sandstore.wire;

/** What a stopped or slow clock does to a message. */
public enum ClockWait {
  /** The message passes, and gets no number. */
  NONE,
  /**
   * A heartbeat that changes nothing travels visibly. It arrives as soon as its time has passed.
   */
  ROUTINE,
  /** The message travels in slow motion, and waits while the clock is stopped or makes a step. */
  FULL
}
