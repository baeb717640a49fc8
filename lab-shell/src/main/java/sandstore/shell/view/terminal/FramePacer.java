// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import com.google.common.primitives.Longs;

/**
 * Sets the pauses between frames, so that drawing uses at most a twentieth of a processor over
 * time. Slow motion may use a third, because the cluster then needs little. Pure.
 */
final class FramePacer {
  private static final long FRAME_MILLIS = 50;
  private static final long SLOWEST_MILLIS = 3_000;
  private static final int SHARE_DIVISOR = 20;
  private static final int SLOW_MOTION_PAUSE_FACTOR = 2;

  /** After so many equal frames, the picture is drawn less often. */
  private static final int STILL_FRAMES = 4;

  private static final long STILL_MILLIS = 150;

  /**
   * A few slow frames cause no pause. The first election loads classes, and must not freeze the
   * picture.
   */
  private static final long ALLOWANCE_MILLIS = 4_000;

  /** Another thread echoes a typed key, so a few quick frames follow each key. */
  private static final int QUICK_FRAMES = 4;

  private static final long QUICK_MILLIS = 15;

  /** The time that must pass until the frames so far have used only their share. */
  private long owedMillis;

  private int quick = QUICK_FRAMES;
  private int unchanged;

  /** The user waits for an answer, so earlier frames no longer count. */
  void onInput() {
    quick = QUICK_FRAMES;
    owedMillis = 0;
  }

  /** The pause after a frame of slow motion, in which messages move without any event. */
  long slowMotionPauseMillis(long processorNanos) {
    return Math.min(
        pauseMillis(processorNanos, true),
        Math.max(FRAME_MILLIS, SLOW_MOTION_PAUSE_FACTOR * processorNanos / 1_000_000));
  }

  /** The pause after a frame that has used so much processor time. */
  long pauseMillis(long processorNanos, boolean changed) {
    unchanged = changed || quick > 0 ? 0 : Math.min(STILL_FRAMES, unchanged + 1);
    if (quick > 0) {
      quick--;
      return QUICK_MILLIS;
    }
    owedMillis += SHARE_DIVISOR * processorNanos / 1_000_000;
    long pause =
        Longs.constrainToRange(
            owedMillis - ALLOWANCE_MILLIS,
            unchanged == STILL_FRAMES ? STILL_MILLIS : FRAME_MILLIS,
            SLOWEST_MILLIS);
    owedMillis = Longs.constrainToRange(owedMillis - pause, 0, ALLOWANCE_MILLIS);
    return pause;
  }
}
