// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import sandstore.shell.view.Moment;
import sandstore.shell.view.ViewCatalog;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

/** Draws the last step of a stopped or slow clock below a close-up. */
public final class ClockPane {
  private static final int ROWS = 3;

  /** A lower view keeps all its rows. */
  private static final int LEAST_HEIGHT = 14;

  private ClockPane() {}

  /** Draws the pane at the bottom, if it is needed. Returns the rows that are left for the view. */
  public static Canvas draw(Canvas body, Moment moment, ViewOptions options) {
    if (moment.view().clock().isNormal()
        || options.frozen()
        || options.view().equals(ViewCatalog.FIRST)
        || body.height() < LEAST_HEIGHT) {
      return body;
    }
    int top = body.height() - ROWS;
    PaneHeading.draw(body.rows(top, 1), "Last step", "", false);
    Details.drawLines(
        body.rows(top + 1, ROWS - 1), PictureNews.lines(moment, options, body.width()), Ink.ACCENT);
    return body.rows(0, top);
  }
}
