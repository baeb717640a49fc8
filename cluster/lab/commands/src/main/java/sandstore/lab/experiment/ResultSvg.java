// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import com.google.common.base.Ascii;
import com.google.common.collect.Lists;
import com.google.errorprone.annotations.FormatMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import sandstore.lab.chart.ChartAxis;
import sandstore.lab.chart.DotPlot;
import sandstore.lab.reply.Markup;
import sandstore.lab.reply.WordWrap;

/**
 * The charts of an experiment as one picture, with a panel for each measure. The first variable
 * runs along the bottom, and each value of the second one is a series. Series differ in shape and
 * dashes, not only in colour, so they can be printed in grey. Pure.
 */
final class ResultSvg {
  private static final String BEGINNING =
      "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"sandstore-experiment\"";

  private static final int WIDTH = 720;
  private static final int LEFT = 76;
  private static final int RIGHT = 16;
  private static final int LINE = 18;
  private static final int PLOT_HEIGHT = 230;
  private static final double CHARACTER = 7.2;
  private static final int MAX_LEGEND_CHARACTERS = 30;
  private static final double MAX_SERIES_WIDTH = 64;

  /** The room that the label of a median needs beside its samples. */
  private static final double LABEL_WIDTH = 130;

  /** From the palette of Okabe and Ito, which readers with any colour vision can tell apart. */
  private static final List<String> COLOURS =
      List.of("#0072b2", "#d55e00", "#000000", "#009e73", "#cc79a7", "#56b4e9");

  private static final List<String> DASHES = List.of("none", "7 4", "2 3", "10 3 2 3");

  /** A circle, a square, a triangle, a diamond and a second triangle, around the current point. */
  private static final List<String> SHAPES =
      List.of(
          "m-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0",
          "m-4.5-4.5h9v9h-9z",
          "m0-6l6 10h-12z",
          "m0-6l6 6-6 6-6-6z",
          "m0 6l6-10h-12z");

  private final StringBuilder svg = new StringBuilder();
  private final List<Experiment.Variable> variables;
  private final List<String> groups;
  private final List<String> series;
  private int top = LINE;

  private ResultSvg(Experiment experiment) {
    variables = experiment.variables();
    groups = variables.isEmpty() ? List.of("all trials") : variables.get(0).values();
    series = variables.size() < 2 ? List.of("") : variables.get(1).values();
  }

  static String of(ExperimentResult result) {
    return new ResultSvg(result.experiment()).draw(result);
  }

  private String draw(ExperimentResult result) {
    paragraph(result.experiment().title(), "font-weight=\"bold\"");
    paragraph(
        ResultSentences.plan(result) + ". Dots: trials. Marks: medians with 95 % intervals.",
        "fill=\"#444\"");
    if (variables.size() > 1) {
      legend();
    }
    result.charts().forEach(this::panel);
    ResultSentences.warnings(result)
        .forEach(warning -> paragraph(warning, "font-style=\"italic\""));
    String says =
        result.charts().stream()
            .flatMap(chart -> chart.rows().stream().map(chart::sentence))
            .collect(Collectors.joining("; "));
    return BEGINNING
        + String.format(
            Locale.ROOT,
            """
             viewBox="0 0 %1$d %2$d" width="%1$d" height="%2$d" role="img" font-family="sans-serif" font-size="12">
            <title>%3$s</title><desc>%4$s</desc>
            <rect width="%1$d" height="%2$d" fill="#fff"/>
            %5$s</svg>
            """,
            WIDTH,
            top,
            Markup.element(result.experiment().title()),
            Markup.element(says),
            svg);
  }

  private void paragraph(String words, String style) {
    for (String line :
        new WordWrap(character -> 1).lines(words, (int) ((WIDTH - 2 * RIGHT) / CHARACTER))) {
      text(RIGHT, top, line, style);
      top += LINE;
    }
  }

  private void legend() {
    double x = RIGHT;
    top += LINE / 3;
    for (int i = 0; i < series.size(); i++) {
      String label =
          Ascii.truncate(variables.get(1).name() + " " + series.get(i), MAX_LEGEND_CHARACTERS, "…");
      double width = 60 + CHARACTER * label.length();
      if (x + width > WIDTH) {
        x = RIGHT;
        top += LINE;
      }
      curve(i, String.format(Locale.ROOT, "M%.1f %dh40", x, top - 4));
      mark(i, x + 20, top - 4.0);
      text(x + 46, top, label, "");
      x += width;
    }
    top += LINE;
  }

  private void panel(DotPlot chart) {
    top += LINE / 2;
    paragraph(
        chart.title() + (chart.axis().logarithmic() ? " (logarithmic scale)" : ""),
        "font-weight=\"bold\"");
    for (ChartAxis.Tick tick : chart.axis().ticks()) {
      double y = top + PLOT_HEIGHT * (1 - tick.position());
      add(
          "<path d=\"M%d %.1fH%d\" stroke=\"%s\"/>",
          LEFT, y, WIDTH - RIGHT, tick.position() == 0 ? "#444" : "#ddd");
      text(LEFT - 6.0, y + 4, tick.label(), "text-anchor=\"end\"");
    }
    for (int i = 0; i < series.size(); i++) {
      drawSeries(chart, i);
    }
    top += PLOT_HEIGHT + LINE;
    groupLabels(chart);
  }

  private double groupWidth() {
    return (double) (WIDTH - LEFT - RIGHT) / groups.size();
  }

  private double seriesWidth() {
    return Math.min(
        MAX_SERIES_WIDTH / Math.min(series.size(), 3), 0.7 * groupWidth() / series.size());
  }

  private double y(DotPlot chart, double value) {
    return top + PLOT_HEIGHT * (1 - chart.axis().position(value));
  }

  /** A line joins the medians only if the values are quantities, which have an order. */
  private void drawSeries(DotPlot chart, int number) {
    List<double[]> medians = new ArrayList<>();
    for (int group = 0; group < groups.size(); group++) {
      DotPlot.Row row = chart.rows().get(group * series.size() + number);
      double x =
          LEFT
              + (group + 0.5) * groupWidth()
              + (number - (series.size() - 1) / 2.0) * seriesWidth();
      if (!row.samples().isEmpty()) {
        drawSamples(chart, row, x, colour(number));
        medians.add(new double[] {x, y(chart, row.samples().median())});
      }
    }
    if (medians.size() > 1
        && groups.stream().allMatch(value -> value.matches("[0-9.]+[A-Za-z%]*"))) {
      curve(
          number,
          medians.stream()
              .map(at -> String.format(Locale.ROOT, "%.1f %.1f", at[0], at[1]))
              .collect(Collectors.joining("L", "M", "")));
    }
    medians.forEach(at -> mark(number, at[0], at[1]));
  }

  private void drawSamples(DotPlot chart, DotPlot.Row row, double x, String colour) {
    add(
        "<g fill=\"%s\" fill-opacity=\"0.45\"><title>%s</title>",
        colour, Markup.element(chart.sentence(row)));
    List<Double> values = row.samples().values();
    for (int i = 0; i < values.size(); i++) {
      double spread = i * 0.618034 % 1 - 0.5; // steps of the golden ratio keep equal samples apart
      add(
          "<circle cx=\"%.1f\" cy=\"%.1f\" r=\"2.3\"/>",
          x + 0.8 * spread * seriesWidth(), y(chart, values.get(i)));
    }
    add("</g>");
    row.samples()
        .interval()
        .ifPresent(range ->
            add(
                "<path d=\"M%.1f %.1fh10m-5 0V%.1fm-5 0h10\" fill=\"none\" stroke=\"#000\" stroke-width=\"1.3\"/>",
                x - 5, y(chart, range.low()), y(chart, range.high())));
    if (series.size() == 1 && groupWidth() >= LABEL_WIDTH) {
      text(
          x + 0.4 * seriesWidth() + 6,
          y(chart, row.samples().median()) - 5,
          chart.median(row),
          "font-weight=\"bold\"");
    }
  }

  /** Labels that do not fit side by side are slanted. */
  private void groupLabels(DotPlot chart) {
    List<String> labels = new ArrayList<>();
    for (List<DotPlot.Row> rows : Lists.partition(chart.rows(), series.size())) {
      int failed = rows.stream().mapToInt(DotPlot.Row::failed).sum();
      labels.add(
          Ascii.truncate(groups.get(labels.size()), MAX_LEGEND_CHARACTERS, "…")
              + (failed == 0 ? "" : " (" + failed + " failed)"));
    }
    double longest = CHARACTER * labels.stream().mapToInt(String::length).max().orElse(0);
    boolean slanted = longest > groupWidth();
    for (int i = 0; i < labels.size(); i++) {
      double x = LEFT + (i + 0.5) * groupWidth();
      text(
          x,
          top,
          labels.get(i),
          slanted
              ? String.format(
                  Locale.ROOT, "text-anchor=\"end\" transform=\"rotate(-60 %.1f %d)\"", x, top - 6)
              : "text-anchor=\"middle\"");
    }
    top += LINE + (slanted ? (int) (0.87 * longest) : 0);
    variables.stream()
        .limit(1)
        .forEach(first ->
            text(
                (LEFT + WIDTH - RIGHT) / 2.0,
                top,
                first.name(),
                "text-anchor=\"middle\" font-style=\"italic\""));
    top += LINE;
  }

  private static String colour(int number) {
    return COLOURS.get(number % COLOURS.size());
  }

  private void curve(int number, String path) {
    add(
        "<path d=\"%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"1.5\" stroke-dasharray=\"%s\"/>",
        path, colour(number), DASHES.get(number % DASHES.size()));
  }

  private void mark(int number, double x, double y) {
    add(
        "<path d=\"M%.1f %.1f%s\" fill=\"%s\" stroke=\"#fff\"/>",
        x, y, SHAPES.get(number % SHAPES.size()), colour(number));
  }

  private void text(double x, double y, String words, String style) {
    add("<text x=\"%.1f\" y=\"%.1f\" %s>%s</text>", x, y, style, Markup.element(words));
  }

  @FormatMethod
  private void add(String format, Object... values) {
    svg.append(String.format(Locale.ROOT, format, values)).append('\n');
  }
}
