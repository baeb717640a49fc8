// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.chart;

import java.util.BitSet;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Glyphs;
import sandstore.shell.view.draw.Ink;

/** One row of labels. A label is written whole or not at all, and the first one keeps its place. */
final class LabelRow {
  private final Canvas row;
  private final BitSet taken = new BitSet();

  LabelRow(Canvas row) {
    this.row = row;
  }

  /** Writes a label from this column on, and returns whether it had room. */
  boolean put(int x, String label, Ink ink) {
    int end = x + Glyphs.width(label);
    if (x < 0 || end > row.width() || !taken.get(x, end).isEmpty()) {
      return false;
    }
    taken.set(x, end);
    row.text(x, 0, label, ink);
    return true;
  }

  /** Writes the label of a tick on a line: its middle is at the tick, as far as the row allows. */
  void tick(int x, String label) {
    String spaced = " " + label + " ";
    int width = Glyphs.width(spaced);
    put(Math.max(0, Math.min(x - width / 2, row.width() - width)), spaced, Ink.DIM);
  }
}
