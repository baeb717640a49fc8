// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import com.google.common.primitives.Longs;

/**
 * Sets the pauses between frames. The picture of an idle cluster uses at most a twentieth of a
 * processor over time, and that of an active one a quarter. Pure.
 */
final class FramePacer {
  private static final long FRAME_MILLIS = 50;
  private static final long SLOWEST_MILLIS = 3_000;
  private static final int SHARE_DIVISOR = 20;

  private static final long ACTIVE_FRAME_MILLIS = 15;
  private static final int ACTIVE_PAUSE_FACTOR = 3;

  /** More activity is likely for this time. */
  private static final long STAYS_ACTIVE_MILLIS = 300;

  /** So many events in one frame are a load, which needs the processors. */
  private static final long LOAD_EVENTS = 100;

  private static final long LOADED_FRAME_MILLIS = 55;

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
  private long activeMillis;
  private long activeFrameMillis;

  /** The user waits for an answer, so earlier frames no longer count. */
  void onInput() {
    quick = QUICK_FRAMES;
    owedMillis = 0;
  }

  /** The last frame has shown more than heartbeats, with so many new events of any kind. */
  void onActivity(long events) {
    activeMillis = STAYS_ACTIVE_MILLIS;
    activeFrameMillis = events < LOAD_EVENTS ? ACTIVE_FRAME_MILLIS : LOADED_FRAME_MILLIS;
  }

  /** The pause after a frame that has used so much processor time. */
  long pauseMillis(long processorNanos, boolean changed) {
    unchanged = changed || quick > 0 ? 0 : Math.min(STILL_FRAMES, unchanged + 1);
    if (quick > 0) {
      quick--;
      return QUICK_MILLIS;
    }
    if (activeMillis > 0) {
      long pause =
          Longs.constrainToRange(
              ACTIVE_PAUSE_FACTOR * processorNanos / 1_000_000, activeFrameMillis, SLOWEST_MILLIS);
      activeMillis -= pause;
      return pause;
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
