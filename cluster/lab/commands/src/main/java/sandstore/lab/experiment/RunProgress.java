// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import sandstore.lab.CommandContext;
import sandstore.lab.chart.DotPlot;
import sandstore.lab.chart.DotPlotLines;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.proto.Event;
import sandstore.proto.ExperimentMeasured;

/**
 * Stores each trial, and shows the growing chart: above the progress bar, and in the picture of a
 * lesson.
 */
final class RunProgress implements ExperimentRun.Watcher {
  private final CommandContext context;
  private final TrialJournal journal;
  private final long began = System.nanoTime();
  private final int resumed;
  private ExperimentResult result;
  private String remaining = "";

  RunProgress(CommandContext context, TrialJournal journal, ExperimentResult result) {
    this.context = context;
    this.journal = journal;
    this.result = result;
    resumed = result.trials().size();
    publish();
  }

  @Override
  public void starting(String variant) {
    show(remaining + (remaining.isEmpty() ? "" : "; ") + "starting a cluster");
  }

  @Override
  public void ended(ExperimentResult now) throws IOException {
    result = now;
    TrialRecord trial = result.trials().getLast();
    journal.add(trial);
    if (trial.hasFailed()) {
      context.note(Style.WARN.of("failed: " + ResultSentences.failure(trial)));
    }
    int done = result.trials().size();
    long seconds =
        (long)
            Math.ceil(
                (System.nanoTime() - began) / 1e9 / (done - resumed) * (result.planned() - done));
    remaining =
        "about " + (seconds < 100 ? seconds + " s" : Math.round(seconds / 60.0) + " min") + " left";
    show(result.isComplete() ? "" : remaining);
    publish();
  }

  private void show(String detail) {
    List<String> chart =
        result.trials().isEmpty()
            ? List.of()
            : DotPlotLines.styled(result.mainChart(), context.lab().columns());
    context.reply(
        new Reply.Progress(
            "experiment", result.trials().size(), result.planned(), "trials", detail, chart));
  }

  /**
   * Only a lesson's cluster gets the event, because an experiment never touches that of the user.
   */
  private void publish() {
    if (context.isInLesson()) {
      context
          .lab()
          .cluster()
          .ifPresent(cluster ->
              cluster.labEvents().report(Event.newBuilder().setExperimentMeasured(event())));
    }
  }

  private ExperimentMeasured event() {
    DotPlot chart = result.mainChart();
    ExperimentMeasured.Builder event =
        ExperimentMeasured.newBuilder()
            .setName(result.experiment().name())
            .setMeasure(chart.title())
            .setUnit(chart.unit().name())
            .setTrials(result.trials().size())
            .setPlanned(result.planned())
            .setDone(result.isComplete());
    chart
        .rows()
        .forEach(row ->
            event
                .addVariantsBuilder()
                .setName(row.name())
                .addAllSamples(row.samples().values())
                .setFailed(row.failed()));
    List<DotPlot.Row> rising =
        chart.rows().stream()
            .filter(row -> !row.samples().isEmpty())
            .sorted(Comparator.comparingDouble(row -> row.samples().median()))
            .toList();
    if (result.isComplete() && !rising.isEmpty()) {
      event.setLowest(rising.get(0).name()).setHighest(rising.getLast().name());
    }
    return event.build();
  }
}
