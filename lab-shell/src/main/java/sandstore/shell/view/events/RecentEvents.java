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
