// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.chart.DotPlot;
import sandstore.lab.reply.Markup;
import sandstore.lab.statistics.Difference;

/**
 * The report of an experiment as one HTML file, which needs no network and runs no script. Pure.
 */
final class ResultPage {
  private static final String BEGINNING =
      "<!DOCTYPE html>\n<html lang=\"en\" class=\"sandstore-experiment\">";

  private static final String HEAD =
      """
      <meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1">
      <style>
      body{font:15px/1.45 sans-serif;max-width:48em;margin:2em auto;padding:0 1em;color:#222;background:#fff}
      svg{max-width:100%;height:auto}table{border-collapse:collapse;margin:1em 0;display:block;overflow-x:auto}
      td,th{padding:.15em .8em .15em 0;border-bottom:1px solid #ddd;text-align:left}
      pre{background:#f4f4f4;padding:.8em;white-space:pre-wrap;overflow-wrap:anywhere}h2,h3{break-after:avoid}
      </style>
      """;

  private static final String METHOD =
      "Each trial ran on real processes of this one machine. The variants took turns, in rounds of a shuffled order, and the"
          + " n-th trial of each variant had the same seed. An interval holds the true median with a confidence of at least 95 %."
          + " Two variants differ if the sign test over their rounds says so; equal variants pass it in at most 1 of "
          + Difference.ODDS
          + " runs. Within the noise does not mean equal: more trials may show a difference.";

  private final StringBuilder html = new StringBuilder(BEGINNING);

  private ResultPage() {}

  static String of(ExperimentResult result) {
    return new ResultPage().write(result);
  }

  private String write(ExperimentResult result) {
    Experiment experiment = result.experiment();
    html.append("<head>").append(HEAD);
    element("title", experiment.title());
    html.append("</head><body>");
    element("h1", experiment.title());
    html.append(ResultSvg.of(result));
    table(ResultSentences.besidePaper(result));
    experiment.about().forEach(paragraph -> element("p", paragraph));
    element("h2", "Figures");
    result.charts().forEach(chart -> figures(result, chart));
    element("h2", "Method");
    element("p", METHOD);
    element("p", "The machine: " + result.header().machine() + ".");
    element(
        "p",
        "The run: "
            + ResultSentences.plan(result)
            + "; its first trial began at "
            + result.trials().get(0).started()
            + ".");
    element("h2", "Script");
    html.append(
        experiment
            .text()
            .replace("\t", "  ")
            .lines()
            .map(Markup::element)
            .collect(Collectors.joining("\n", "<pre>", "</pre>\n")));
    element("h2", "Trials");
    trials(result);
    return html.append("</body></html>\n").toString();
  }

  private void figures(ExperimentResult result, DotPlot chart) {
    element("h3", chart.title());
    List<List<String>> rows =
        new ArrayList<>(
            List.of(List.of("variant", "median", "95 % interval", "samples", "failed")));
    chart
        .rows()
        .forEach(row ->
            rows.add(
                List.of(
                    row.name(),
                    chart.median(row),
                    chart.interval(row),
                    Integer.toString(row.samples().values().size()),
                    Integer.toString(row.failed()))));
    table(rows);
    html.append("<ul>");
    result
        .comparisons(chart.title())
        .forEach(pair -> element("li", ResultSentences.difference(pair, chart)));
    html.append("</ul>\n");
  }

  private void trials(ExperimentResult result) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        Streams.concat(
                Stream.of("round", "variant", "trial"),
                result.units().keySet().stream(),
                Stream.of("other load", "failure"))
            .toList());
    for (TrialRecord trial : result.trials()) {
      Stream<String> values =
          result.units().entrySet().stream()
              .map(unit ->
                  Optional.ofNullable(trial.values().get(unit.getKey()))
                      .map(unit.getValue()::precise)
                      .orElse(""));
      rows.add(
          Streams.concat(
                  Stream.of(
                      Integer.toString(trial.round()),
                      trial.variant(),
                      Integer.toString(trial.trial())),
                  values,
                  Stream.of(
                      trial.otherLoad() == null ? "" : trial.otherLoad() + " %", trial.failure()))
              .toList());
    }
    table(rows);
  }

  /** The first row is the header. */
  private void table(List<List<String>> rows) {
    for (int i = 0; i < rows.size(); i++) {
      String tag = i == 0 ? "th" : "td";
      html.append(i == 0 ? "<table><tr>" : "<tr>");
      rows.get(i).forEach(cell -> element(tag, cell));
      html.append(i == rows.size() - 1 ? "</tr></table>\n" : "</tr>\n");
    }
  }

  private void element(String tag, String text) {
    html.append('<')
        .append(tag)
        .append('>')
        .append(Markup.element(text))
        .append("</")
        .append(tag)
        .append('>');
  }
}
