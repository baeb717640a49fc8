// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import com.google.common.collect.EvictingQueue;
import java.util.List;
import java.util.Queue;
import sandstore.lab.event.EventMemory;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.shell.view.Moment;
import sandstore.shell.view.TimeSteps;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewOptions.Flag;
import sandstore.shell.view.Walkthrough;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Sign;

/**
 * Draws the time from the oldest saved event to the newest, with marks for elections and faults.
 */
final class TimelineBar {
  private static final int MAX_MARKS = 1_000;

  /** The scale doubles when the time is used up, so the marks do not creep. */
  private static final long SHORTEST_NANOS = 30_000_000_000L;

  private static final EventMemory<Queue<LabEvent>> MARKS =
      new EventMemory<>(
          () -> EvictingQueue.create(MAX_MARKS),
          (marks, at) -> {
            if (TimeSteps.isMark(at.event())) {
              marks.add(at);
            }
          });

  private TimelineBar() {}

  static void draw(Canvas line, Moment moment, ViewOptions options) {
    EventTimeline timeline = moment.timeline();
    long begin =
        timeline.event(timeline.first()).map(LabEvent::receivedNanos).orElse(moment.nowNanos());
    long end =
        Math.max(
            moment.nowNanos(),
            timeline.event(timeline.last()).map(LabEvent::receivedNanos).orElse(begin));
    long span = SHORTEST_NANOS;
    while (span <= end - begin) {
      span *= 2;
    }
    int left = line.text(0, 0, " past ", Ink.DIM);
    Canvas bar = line.part(left, 0, line.width() - left, 1);
    long cell = span / Math.max(1, bar.width()) + 1;
    bar.row(0, '─', Ink.FRAME);
    for (int x = 0; x <= (end - begin) / cell; x++) {
      bar.put(x, 0, '━', Ink.DIM);
      bar.part(x, 0, 1, 1).onClick(new TimeSteps.Point(begin + (x + 1) * cell));
    }
    List<LabEvent> marks =
        MARKS.read(new Moment(moment.view(), timeline, timeline.last(), end, false), List::copyOf);
    for (LabEvent mark : marks) {
      Sign sign =
          Walkthrough.isWin(mark.event())
              ? Sign.LEADER
              : mark.event().hasFaultCleared() ? Sign.HEALED : Sign.FAULT;
      Canvas place = bar.part((int) Math.floorDiv(mark.receivedNanos() - begin, cell), 0, 1, 1);
      place.put(0, 0, sign.glyph(), sign.ink());
      place.onClick(new TimeSteps.Point(mark.receivedNanos()));
    }
    if (options.frozen() || options.has(Flag.REPLAY)) {
      bar.put((int) ((moment.nowNanos() - begin) / cell), 0, '◆', Ink.CURSOR);
    }
  }
}
