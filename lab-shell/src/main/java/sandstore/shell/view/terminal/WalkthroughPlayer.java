// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.util.List;
import sandstore.lab.event.EventMemory;
import sandstore.lab.eventtext.EventSentence;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.Moment;
import sandstore.shell.view.Walkthrough;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

/** Freezes a view at each step of the last election or fault, long enough to read it. */
final class WalkthroughPlayer {
  static final long STEP_NANOS = 2_000_000_000L;
  private static final int ROWS = 3;

  private final List<Long> steps;
  private int step;
  private long shownNanos;
  private boolean playing = true;

  WalkthroughPlayer(Moment newest, long nowNanos) {
    steps =
        new EventMemory<>(Walkthrough::new, (all, event) -> all.add(event, event.order()))
            .at(newest)
            .last();
    shownNanos = nowNanos;
  }

  /** The event to show now; 0 if there is none. It stays at the last step. */
  long order(long nowNanos) {
    if (playing && nowNanos - shownNanos >= STEP_NANOS) {
      move(1);
      shownNanos = nowNanos;
    }
    return steps.isEmpty() ? 0 : steps.get(step);
  }

  private void move(int by) {
    step = Math.max(0, Math.min(steps.size() - 1, step + by));
  }

  /** Returns whether the key pauses or steps. */
  boolean press(KeyPress key) {
    int by =
        key.is(',') || key.is(KeyPress.Key.LEFT)
            ? -1
            : key.is('.') || key.is(KeyPress.Key.RIGHT) ? 1 : 0;
    if (by == 0 && !key.is(' ')) {
      return false;
    }
    playing = by == 0 && !playing;
    move(by);
    return true;
  }

  /** The rows below the view: the sentence of this step, and the keys. */
  Canvas draw(int width, Moment moment) {
    Canvas rows = new Canvas(width, ROWS);
    String sentence =
        steps.isEmpty()
            ? "The saved events have no election and no fault."
            : moment
                .timeline()
                .event(steps.get(step))
                .map(e -> EventSentence.of(e.event()))
                .orElse("This event is no longer saved.");
    int y = 0;
    for (String line : Canvas.wrap(sentence, Math.max(2, width - 2))) {
      rows.text(1, y++, line, Ink.STRONG);
    }
    String position =
        steps.isEmpty()
            ? ""
            : "step %s of %s  space %s  , . step  "
                .formatted(step + 1, steps.size(), playing ? "pause" : "play");
    rows.row(ROWS - 1, ' ', Ink.BAR);
    rows.text(1, ROWS - 1, position + "w back to the view", Ink.BAR);
    return rows;
  }
}
