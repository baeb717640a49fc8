// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.chart;

import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

/** How a bar is filled. Two curves differ in it, so they need no colour. */
enum BarTexture {
  SOLID("▁▂▃▄▅▆▇█"),
  DOTTED("⣀⣤⣶⣿");

  /** A cell that is filled up to each of its levels. */
  private final String levels;

  BarTexture(String levels) {
    this.levels = levels;
  }

  /** The sample for a legend. */
  char sample() {
    return levels.charAt(levels.length() * 3 / 4 - 1);
  }

  /**
   * Draws a bar from the bottom of a plot. Even the lowest one is visible.
   *
   * @param height from 0 to 1
   */
  void draw(Canvas plot, int x, double height, Ink ink) {
    long left = Math.max(1, Math.round(height * plot.height() * levels.length()));
    for (int y = plot.height() - 1; left > 0; y--, left -= levels.length()) {
      plot.put(x, y, levels.charAt((int) Math.min(left, levels.length()) - 1), ink);
    }
  }
}
