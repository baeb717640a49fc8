// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chart;

import com.google.common.base.Ascii;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;

/**
 * Draws a {@link DotPlot} in characters, for the prompt and for the picture.
 *
 * <pre>
 * 150-155ms        ·  :· ·⋮ ·    ·        ·         412 ms
 *                     ├───┼────┤                    300 .. 610 ms
 *           0 ──────── 500 ms ──────── 1 s ────────
 * </pre>
 *
 * With too few rows, the interval stands among the samples. Pure.
 */
public final class DotPlotLines {

  /** Explains the signs. */
  public static final String LEGEND =
      "· a trial   : two   ⋮ more   ├─┼─┤ the median and its 95 % interval";

  private static final String DOTS = " ·:⋮";
  private static final int MIN_PLOT = 10;
  private static final int MAX_PLOT = 90;
  private static final int MIN_FIGURES = 10;
  private static final int COLUMNS_A_TICK = 9;

  /** What a part of a line shows. */
  public enum Part {
    NAME,
    SAMPLES,
    MEDIAN,
    INTERVAL,
    FAILURES,
    AXIS
  }

  /** A part of a line, with its blanks. */
  public record Piece(Part part, String text) {}

  private final DotPlot chart;
  private final boolean compact;
  private final int names;
  private final int columns;

  private DotPlotLines(DotPlot chart, int width, int height) {
    this.chart = chart;
    compact = 2 * chart.rows().size() + 1 > height;
    names = Math.min(width / 3, widest(DotPlot.Row::name));
    int medians = widest(row -> chart.median(row) + " " + DotPlot.failures(row));
    int figures =
        Math.max(MIN_FIGURES, compact ? medians : Math.max(medians, widest(chart::interval)));
    columns = Math.max(MIN_PLOT, Math.min(MAX_PLOT, width - names - figures - 4));
  }

  private int widest(Function<DotPlot.Row, String> text) {
    return chart.rows().stream().map(text).mapToInt(String::length).max().orElse(0);
  }

  /** The rows of the variants, and then the axis. */
  public static List<List<Piece>> of(DotPlot chart, int width, int height) {
    return new DotPlotLines(chart, width, height).lines();
  }

  /** The same below its title, with the styles of a reply. */
  public static List<String> styled(DotPlot chart, int width) {
    List<String> lines = new ArrayList<>();
    lines.add(
        Style.STRONG.of(chart.title())
            + (chart.axis().logarithmic() ? Style.DIM.of("  log scale") : ""));
    for (List<Piece> line : of(chart, width, Integer.MAX_VALUE)) {
      lines.add(
          line.stream().map(DotPlotLines::styled).collect(Collectors.joining()).stripTrailing());
    }
    return lines;
  }

  private static String styled(Piece piece) {
    return piece.text().isBlank()
        ? piece.text()
        : switch (piece.part()) {
          case NAME, SAMPLES -> piece.text();
          case MEDIAN -> Style.STRONG.of(piece.text());
          case FAILURES -> Style.BAD.of(piece.text());
          case INTERVAL, AXIS -> Style.DIM.of(piece.text());
        };
  }

  private List<List<Piece>> lines() {
    List<List<Piece>> lines = new ArrayList<>();
    for (DotPlot.Row row : chart.rows()) {
      lines.add(
          List.of(
              name(row.name()),
              new Piece(Part.SAMPLES, compact ? withMedian(row, dots(row)) : dots(row)),
              new Piece(Part.MEDIAN, "  " + chart.median(row)),
              new Piece(Part.FAILURES, " " + DotPlot.failures(row))));
      if (!compact) {
        lines.add(
            List.of(
                name(""),
                new Piece(Part.MEDIAN, withMedian(row, " ".repeat(columns))),
                new Piece(Part.INTERVAL, "  " + chart.interval(row))));
      }
    }
    lines.add(List.of(name(""), new Piece(Part.AXIS, axis())));
    return lines;
  }

  private Piece name(String name) {
    return new Piece(
        Part.NAME, TextTable.pad(Ascii.truncate(name, Math.max(1, names), "…"), names + 2));
  }

  private int column(double position) {
    return (int) Math.round(position * (columns - 1));
  }

  private int columnOf(double value) {
    return column(chart.axis().position(value));
  }

  private String dots(DotPlot.Row row) {
    int[] counts = new int[columns];
    row.samples().values().forEach(value -> counts[columnOf(value)]++);
    StringBuilder line = new StringBuilder();
    IntStream.of(counts)
        .forEach(count -> line.append(DOTS.charAt(Math.min(DOTS.length() - 1, count))));
    return line.toString();
  }

  private String withMedian(DotPlot.Row row, String background) {
    StringBuilder line = new StringBuilder(background);
    row.samples()
        .interval()
        .ifPresent(interval -> {
          int low = columnOf(interval.low());
          int high = columnOf(interval.high());
          line.replace(low, high, line.substring(low, high).replace(' ', '─'));
          line.setCharAt(low, '├');
          line.setCharAt(high, '┤');
        });
    if (!row.samples().isEmpty()) {
      line.setCharAt(columnOf(row.samples().median()), '┼');
    }
    return line.toString();
  }

  /** Each label follows its tick. The last one reaches below the figures. */
  private String axis() {
    StringBuilder line = new StringBuilder("─".repeat(columns));
    for (ChartAxis.Tick tick : chart.axis().ticks(columns / COLUMNS_A_TICK)) {
      int at = column(tick.position());
      String label = (at == 0 ? "└" : at == columns - 1 ? "┘" : "┴") + " " + tick.label() + " ";
      line.replace(at, Math.min(line.length(), at + label.length()), label);
    }
    return line.toString().stripTrailing();
  }
}
