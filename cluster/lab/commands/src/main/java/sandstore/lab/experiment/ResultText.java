// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import java.util.ArrayList;
import java.util.List;
import sandstore.lab.chart.DotPlot;
import sandstore.lab.chart.DotPlotLines;
import sandstore.lab.eventtext.ExperimentChart;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;

/** The result of an experiment for a terminal. Pure. */
final class ResultText {
  private ResultText() {}

  static List<String> lines(ExperimentResult result, int width) {
    List<String> lines =
        new ArrayList<>(
            List.of(
                Style.STRONG.of(result.experiment().title()),
                Style.DIM.of(ResultSentences.plan(result))));
    for (DotPlot chart : result.charts()) {
      lines.add("");
      lines.addAll(DotPlotLines.styled(chart, width));
      lines.addAll(ResultSentences.differences(result, chart));
    }
    lines.add("");
    lines.add(Style.DIM.of(DotPlotLines.LEGEND));
    ResultSentences.warnings(result).forEach(warning -> lines.add(Style.WARN.of(warning)));
    List<List<String>> table = ResultSentences.besidePaper(result);
    for (List<String> row : table) {
      String line =
          TextTable.pad(row.get(0), widest(table, 0))
              + TextTable.pad(row.get(1), widest(table, 1))
              + row.get(2);
      lines.addAll(row.equals(table.get(0)) ? List.of("", Style.DIM.of(line)) : List.of(line));
    }
    result.experiment().about().forEach(paragraph -> lines.addAll(List.of("", paragraph)));
    return lines;
  }

  /** Only the sentences, for a picture that has the main chart. */
  static List<String> besideChart(ExperimentResult result) {
    DotPlot chart = result.mainChart();
    List<String> lines = new ArrayList<>(List.of(ExperimentChart.medians(chart)));
    lines.addAll(ResultSentences.differences(result, chart));
    ResultSentences.warnings(result).forEach(warning -> lines.add(Style.WARN.of(warning)));
    return lines;
  }

  private static int widest(List<List<String>> table, int column) {
    return 2 + table.stream().mapToInt(row -> row.get(column).length()).max().orElse(0);
  }
}
