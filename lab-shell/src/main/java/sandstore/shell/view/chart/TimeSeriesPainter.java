// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.chart;

import com.google.common.collect.Lists;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalDouble;
import sandstore.lab.chart.ChartAxis;
import sandstore.lab.chart.TimeSeries;
import sandstore.lab.chart.TimeSeries.Curve;
import sandstore.lab.chart.TimeSeries.Mark;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Glyphs;
import sandstore.shell.view.draw.Ink;

/** Draws a time series with one column for each second. The last row is the time axis. */
public final class TimeSeriesPainter {
  /** The columns for the labels of the values, and for their axis. */
  private static final int GUTTER = 8;

  /** From this height on, the marks have a row of their own. Below it, they are on the axis. */
  private static final int WITH_MARK_ROW = 5;

  private TimeSeriesPainter() {}

  /** The seconds that a canvas of this width shows. */
  public static int seconds(int width) {
    return Math.max(1, width - GUTTER);
  }

  /** Draws a chart that has as many seconds as {@link #seconds} returns. */
  public static void draw(Canvas canvas, TimeSeries chart) {
    int bottom = canvas.height() - 1;
    int top = canvas.height() >= WITH_MARK_ROW ? 1 : 0;
    Canvas right = canvas.part(GUTTER, 0, canvas.width(), canvas.height());
    Canvas plot = right.rows(top, bottom - top);
    drawValueAxis(canvas.part(0, top, GUTTER, canvas.height()), chart.y());
    right.row(bottom, '─', Ink.FRAME);
    LabelRow axis = new LabelRow(right.rows(bottom, 1));
    drawMarks(top > 0 ? new LabelRow(right.rows(0, 1)) : axis, plot, chart);
    for (ChartAxis.Tick tick : Lists.reverse(chart.x().ticks())) {
      axis.tick((int) (tick.position() * right.width()), tick.label());
    }
    for (int curve = chart.curves().size() - 1; curve >= 0; curve--) {
      for (int x = 0; x < chart.seconds(); x++) {
        OptionalDouble height = chart.height(curve, x);
        if (height.isPresent()) {
          texture(curve).draw(plot, x, height.getAsDouble(), ink(chart.curves().get(curve)));
        }
      }
    }
  }

  /** A label is in the row in which a bar of its value ends. */
  private static void drawValueAxis(Canvas gutter, ChartAxis axis) {
    int rows = gutter.height() - 1;
    for (int y = 0; y < rows; y++) {
      gutter.put(GUTTER - 1, y, '│', Ink.FRAME);
    }
    gutter.put(GUTTER - 1, rows, '┴', Ink.FRAME);
    for (ChartAxis.Tick tick : axis.ticks(axis.logarithmic() ? rows : rows / 2)) {
      int y = rows - (int) Math.ceil(tick.position() * rows - 1e-9);
      if (y < rows) {
        gutter.put(GUTTER - 1, y, '┤', Ink.FRAME);
      }
      if (y < rows || tick.position() == 0) {
        gutter.textTo(GUTTER - 1, y, " " + tick.label(), Ink.DIM);
      }
    }
  }

  /** All signs come before all words. The second sign of one second moves to the next column. */
  private static void drawMarks(LabelRow row, Canvas plot, TimeSeries chart) {
    Map<Integer, Mark> placed = new LinkedHashMap<>();
    for (Mark mark : chart.marks()) {
      int x = (int) (chart.x().position((double) mark.second()) * plot.width());
      for (int y = 0; y < plot.height(); y++) {
        plot.put(x, y, '┊', Ink.FRAME);
      }
      String sign = String.valueOf(ChartMarks.sign(mark).glyph());
      Ink ink = ChartMarks.sign(mark).ink();
      if (row.put(x, sign, ink)) {
        placed.put(x, mark);
      } else if (row.put(x + 1, sign, ink)) {
        placed.put(x + 1, mark);
      }
    }
    placed.forEach((x, mark) -> {
      String words = " " + mark.label() + " ";
      Ink ink = ChartMarks.sign(mark).ink();
      if (!mark.label().isEmpty() && !row.put(x + 1, words, ink)) {
        // The first blank keeps the words apart from an earlier sign.
        row.put(x - Glyphs.width(words) - 1, " " + words, ink);
      }
    });
  }

  /**
   * Writes the newest value of each curve at the right of a line, and its peak if there is room.
   */
  public static void drawLegend(Canvas line, TimeSeries chart) {
    boolean peaks = legend(line.rows(0, 0), 0, chart, true) <= line.width();
    int width = legend(line.rows(0, 0), 0, chart, peaks);
    legend(line, Math.max(0, line.width() - width), chart, peaks);
  }

  private static int legend(Canvas line, int left, TimeSeries chart, boolean peaks) {
    int x = line.text(left, 0, " ", Ink.PLAIN);
    for (int i = 0; i < chart.curves().size(); i++) {
      Curve curve = chart.curves().get(i);
      if (chart.curves().size() > 1) {
        x = line.text(x, 0, (i > 0 ? " " : "") + texture(i).sample() + " ", ink(curve));
      }
      x = line.text(x, 0, chart.latest(curve) + " ", Ink.STRONG);
      if (peaks && !chart.peak(curve).isEmpty()) {
        x = line.text(x, 0, chart.peak(curve) + " ", Ink.DIM);
      }
    }
    return x;
  }

  private static BarTexture texture(int curve) {
    return curve == 0 ? BarTexture.SOLID : BarTexture.DOTTED;
  }

  private static Ink ink(Curve curve) {
    return switch (curve.tone()) {
      case PLAIN -> Ink.PLAIN;
      case DIM -> Ink.DIM;
      case GOOD -> Ink.GOOD;
      case WARN -> Ink.WARN;
      case BAD -> Ink.BAD;
    };
  }
}
