// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.events;

import java.util.List;
import sandstore.shell.view.Moment;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

/** Draws the latest notable events beside a picture. */
public final class RecentEvents {
  private static final int REACH = 20_000;

  private RecentEvents() {}

  /** The newest event is at the bottom. */
  public static void draw(Canvas canvas, Moment moment) {
    List<EventGroup> events =
        EventGrouping.newest(moment, canvas.height(), REACH, e -> EventList.notable(e.event()));
    int room = canvas.width() - EventList.CLOCK - 1;
    List<EventRows> rows = EventRows.of(events, room, canvas.height());
    int y = EventRows.height(rows);
    for (EventRows row : rows) {
      y -= row.lines().size();
      canvas.text(0, y, EventList.clock(moment, row.event()), Ink.DIM);
      Ink ink = EventList.ink(row.event().event());
      for (int i = 0; i < row.lines().size(); i++) {
        canvas.fitted(EventList.CLOCK + 1, y + i, row.lines().get(i), room, ink);
      }
    }
  }
}
