// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.Optional;
import sandstore.lab.card.Card;
import sandstore.lab.chart.Distribution;
import sandstore.lab.chart.DotPlot;
import sandstore.lab.chart.TimeSeries;
import sandstore.lab.event.EventMemory;
import sandstore.lab.eventtext.ExperimentChart;
import sandstore.proto.ExperimentMeasured;
import sandstore.shell.view.Moment;
import sandstore.shell.view.chart.DistributionPainter;
import sandstore.shell.view.chart.DotPlotPainter;
import sandstore.shell.view.chart.LoadCharts;
import sandstore.shell.view.chart.TimeSeriesPainter;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Sign;

/**
 * The pane with the chart of {@code users}, while they run. Beside a card, it also has the last
 * results of {@code bench} or an experiment, unless the card marks something else. If the card
 * marks nothing, the chart is its highlight.
 */
final class LoadLine {
  private static final int USERS_ROWS = 6;
  private static final int USERS_ROWS_BESIDE_CARD = 9;
  private static final int SAMPLE_ROWS = 3;

  private static final EventMemory<LoadCharts> CHARTS =
      new EventMemory<>(LoadCharts::new, LoadCharts::add);

  private final Moment moment;
  private final boolean highlighted;
  private final int usersRows;
  private final Optional<Distribution> latencies;
  private final Optional<ExperimentMeasured> experiment;

  LoadLine(Moment moment, Card card) {
    this.moment = moment;
    highlighted = !card.isEmpty() && card.picture().marks().isEmpty();
    boolean running = CHARTS.read(moment, c -> c.hasUsers(moment.view(), moment.nowNanos()));
    usersRows = !running ? 0 : card.isEmpty() ? USERS_ROWS : USERS_ROWS_BESIDE_CARD;
    experiment = highlighted ? CHARTS.read(moment, LoadCharts::experiment) : Optional.empty();
    latencies =
        highlighted && experiment.isEmpty()
            ? LoadCharts.latencies(moment.view())
            : Optional.empty();
  }

  /** The rows that it wants, with its headings; 0 if it has no chart. */
  int rows() {
    return usersRows
        + latencies.map(chart -> 2 + SAMPLE_ROWS * chart.samples().size()).orElse(0)
        + experiment.map(event -> 3 + 2 * event.getVariantsCount()).orElse(0);
  }

  /** Fills the canvas. A chart needs four rows; with fewer, it shows only its figures. */
  void draw(Canvas canvas) {
    int top = rows() == usersRows ? canvas.height() : canvas.height() * usersRows / rows();
    if (usersRows > 0) {
      drawUsers(canvas.rows(0, top));
    }
    latencies.ifPresent(chart -> drawLatencies(canvas.rows(top, canvas.height()), chart));
    experiment.ifPresent(event -> drawExperiment(canvas.rows(top, canvas.height()), event));
  }

  private void drawUsers(Canvas pane) {
    Canvas body = body(pane);
    int seconds = TimeSeriesPainter.seconds(body.width());
    TimeSeries chart = CHARTS.read(moment, charts -> charts.users(seconds));
    int x = heading(pane, chart.title());
    x = pane.text(x, 0, " " + CHARTS.read(moment, LoadCharts::retrying) + " ", Ink.PLAIN);
    TimeSeriesPainter.drawLegend(pane.part(x, 0, pane.width(), 1), chart);
    TimeSeriesPainter.draw(body, chart);
  }

  private void drawLatencies(Canvas pane, Distribution chart) {
    heading(pane, chart.title());
    DistributionPainter.draw(body(pane), chart, Ink.STRONG);
  }

  private void drawExperiment(Canvas pane, ExperimentMeasured event) {
    DotPlot chart = ExperimentChart.of(event);
    int x = heading(pane, "Experiment");
    pane.fitted(
        x,
        0,
        " " + chart.title() + ", " + ExperimentChart.progress(event) + " ",
        pane.width() - x,
        Ink.PLAIN);
    DotPlotPainter.draw(body(pane), chart);
  }

  private static Canvas body(Canvas pane) {
    return pane.part(1, 1, pane.width() - 2, pane.height());
  }

  /** Returns the column after the title. */
  private int heading(Canvas pane, String title) {
    int end = PaneHeading.draw(pane, title, "", false);
    if (highlighted) {
      pane.text(0, 0, Sign.MARK.glyph() + title, Sign.MARK.ink());
    }
    return end;
  }
}
