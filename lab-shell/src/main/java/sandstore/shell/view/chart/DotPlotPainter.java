// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.chart;

import java.util.List;
import sandstore.lab.chart.DotPlot;
import sandstore.lab.chart.DotPlotLines;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

/** Draws {@link DotPlotLines} with the inks of the picture, and the legend if a row remains. */
public final class DotPlotPainter {
  private DotPlotPainter() {}

  /** Fills the canvas from the top. */
  public static void draw(Canvas canvas, DotPlot chart) {
    int y = 0;
    for (List<DotPlotLines.Piece> line : DotPlotLines.of(chart, canvas.width(), canvas.height())) {
      int x = 0;
      for (DotPlotLines.Piece piece : line) {
        x = canvas.text(x, y, piece.text(), ink(piece.part()));
      }
      y++;
    }
    canvas.fitted(0, y, DotPlotLines.LEGEND, canvas.width(), Ink.DIM);
  }

  private static Ink ink(DotPlotLines.Part part) {
    return switch (part) {
      case NAME, SAMPLES -> Ink.PLAIN;
      case MEDIAN -> Ink.STRONG;
      case FAILURES -> Ink.BAD;
      case INTERVAL, AXIS -> Ink.DIM;
    };
  }
}
