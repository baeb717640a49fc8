// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.util.List;
import sandstore.shell.view.combined.PaneHeading;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

/** Draws the end of a command's reply, above the command line of a view. */
final class ReplyPane {
  private static final int MAX_LINES = 12;

  private ReplyPane() {}

  /**
   * Returns a canvas with a title, the reply, and empty rows for the command line.
   *
   * @param lines already wrapped
   * @param failure the line that begins the report of a failure; empty after a success
   */
  static Canvas draw(List<String> lines, String failure, int width, int mostRows, int emptyRows) {
    int shown = linesToShow(lines, Math.max(0, Math.min(MAX_LINES, mostRows - emptyRows - 1)));
    Canvas canvas = new Canvas(width, shown + emptyRows + 1);
    String hint =
        lines.size() > shown ? "the last " + shown + " of " + lines.size() + " lines" : "";
    PaneHeading.draw(canvas, "Command · Tab completes, Esc closes", hint, true);
    for (int i = 0; i < shown; i++) {
      String line = lines.get(lines.size() - shown + i);
      boolean bad = !failure.isEmpty() && line.equals(failure);
      canvas.fitted(1, 1 + i, line, width - 2, bad ? Ink.BAD : Ink.PLAIN);
    }
    return canvas;
  }

  /** How many of the last lines to show. If it costs few lines, they begin with a heading. */
  static int linesToShow(List<String> lines, int room) {
    if (lines.size() <= room) {
      return lines.size();
    }
    for (int shown = room; shown > 0 && shown >= room / 2; shown--) {
      if (lines.get(lines.size() - shown).matches("\\S.*")) {
        return shown;
      }
    }
    return room;
  }
}
