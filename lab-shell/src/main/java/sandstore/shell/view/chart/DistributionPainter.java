// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.chart;

import java.util.List;
import sandstore.lab.chart.ChartAxis;
import sandstore.lab.chart.Distribution;
import sandstore.lab.chart.Distribution.Sample;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Glyphs;
import sandstore.shell.view.draw.Ink;

/**
 * Draws each sample as a histogram, above a line from its p50 to its p99. The last row is their
 * common axis. With few rows, only the lines remain, and then only the newest samples.
 */
public final class DistributionPainter {
  /** The columns beyond each end of the axis, for the label of a percentile. */
  private static final int MARGIN = 12;

  private static final int MIN_PLOT = 16;

  private DistributionPainter() {}

  /** Draws the chart. The name of the newest sample has the ink {@code newest}. */
  public static void draw(Canvas canvas, Distribution chart, Ink newest) {
    int bottom = canvas.height() - 1;
    int count = Math.min(chart.samples().size(), bottom);
    if (count <= 0) {
      return;
    }
    List<Sample> shown =
        chart.samples().subList(chart.samples().size() - count, chart.samples().size());
    int names = shown.stream().mapToInt(sample -> Glyphs.width(sample.name())).max().orElse(0);
    int gutter = Math.max(0, Math.min(names + 1, canvas.width() - 2 * MARGIN - MIN_PLOT));
    Canvas right = canvas.part(gutter, 0, canvas.width(), canvas.height());
    int columns = Math.max(1, right.width() - 2 * MARGIN);
    int y = 0;
    for (int i = 0; i < count; i++) {
      int rows = (bottom - y) / (count - i);
      Sample sample = shown.get(i);
      Canvas name = canvas.part(0, y, gutter - 1, rows);
      name.fitted(0, rows - 1, sample.name(), name.width(), i == count - 1 ? newest : Ink.PLAIN);
      name.fitted(0, rows - 2, sample.size(), name.width(), Ink.DIM);
      drawHistogram(right.part(MARGIN, y, columns, rows - 1), chart, sample, columns);
      drawPercentiles(right.rows(y + rows - 1, 1), chart.x(), sample, columns);
      y += rows;
    }
    right.part(MARGIN, bottom, columns, 1).fill('─', Ink.FRAME);
    LabelRow axis = new LabelRow(right.rows(bottom, 1));
    for (ChartAxis.Tick tick : chart.x().ticks(columns / 9)) {
      axis.tick(MARGIN + column(tick.position(), columns), tick.label());
    }
    if (chart.x().logarithmic()) {
      canvas.fitted(0, bottom, "log scale", gutter + MARGIN - 4, Ink.DIM);
    }
  }

  private static int column(double position, int columns) {
    return Math.min(columns - 1, (int) (position * columns));
  }

  /** The tail, from the p99 on, has the colour of waiting. */
  private static void drawHistogram(Canvas plot, Distribution chart, Sample sample, int columns) {
    double[] heights = chart.heights(sample, columns);
    int tail = column(chart.x().position(sample.p99()), columns);
    for (int x = 0; x < columns; x++) {
      if (heights[x] > 0) {
        BarTexture.SOLID.draw(plot, x, heights[x], x >= tail ? Ink.WARN : Ink.PLAIN);
      }
    }
  }

  private static void drawPercentiles(Canvas line, ChartAxis axis, Sample sample, int columns) {
    int p50 = MARGIN + column(axis.position(sample.p50()), columns);
    int p99 = MARGIN + column(axis.position(sample.p99()), columns);
    line.part(p50, 0, p99 - p50, 1).fill('─', Ink.DIM);
    line.put(p50, 0, '├', Ink.STRONG);
    line.put(p99, 0, p50 == p99 ? '┼' : '┤', Ink.WARN);
    LabelRow labels = new LabelRow(line);
    labels.put(p50 - 1 - Glyphs.width(sample.p50Label()), sample.p50Label(), Ink.STRONG);
    labels.put(p99 + 2, sample.p99Label(), Ink.WARN);
  }
}
