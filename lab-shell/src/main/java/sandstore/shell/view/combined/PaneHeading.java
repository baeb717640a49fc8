// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

/** Draws the first row of a pane. */
public final class PaneHeading {
  private PaneHeading() {}

  /**
   * Returns the column after the title.
   *
   * @param note stands at the right end; may be empty
   * @param focused whether the pane has the keys
   */
  public static int draw(Canvas pane, String title, String note, boolean focused) {
    pane.row(0, focused ? '━' : '─', focused ? Ink.FOCUS : Ink.FRAME);
    int x = pane.fitted(0, 0, " " + title + " ", pane.width(), focused ? Ink.FOCUS : Ink.TITLE);
    if (!note.isEmpty()) {
      pane.textTo(pane.width(), 0, " " + Canvas.fit(note, pane.width() - x - 3) + " ", Ink.DIM);
    }
    return x;
  }
}
