// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.events;

import com.google.common.collect.EvictingQueue;
import java.util.List;
import java.util.Queue;
import sandstore.lab.event.EventMemory;
import sandstore.lab.event.LabEvent;
import sandstore.shell.view.Moment;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

/** Draws the latest notable events beside a picture. */
public final class RecentEvents {
  /** Enough for the highest pane, also if each of 15 nodes reports the same. */
  private static final int KEPT = 800;

  private static final EventMemory<Queue<LabEvent>> NOTABLE =
      new EventMemory<>(() -> EvictingQueue.create(KEPT), RecentEvents::keep);

  private RecentEvents() {}

  private static void keep(Queue<LabEvent> notable, LabEvent at) {
    if (EventList.notable(at.event())) {
      notable.add(at);
    }
  }

  /** The newest event is at the bottom. */
  public static void draw(Canvas canvas, Moment moment) {
    List<EventGroup> events =
        NOTABLE.read(moment, notable -> EventGrouping.newest(notable, canvas.height()));
    int left = EventList.CLOCK + 1;
    int room = canvas.width() - left - EventRows.SIGN;
    List<EventRows> rows = EventRows.of(events, room, canvas.height());
    int y = EventRows.height(rows);
    for (EventRows row : rows) {
      y -= row.lines().size();
      canvas.text(0, y, EventList.clock(moment, row.event()), Ink.DIM);
      row.draw(
          canvas.part(left, y, canvas.width() - left, row.lines().size()),
          rows.get(0).event(),
          false);
    }
  }
}
