// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import sandstore.lab.chart.ChartUnit;
import sandstore.lab.chart.Distribution;
import sandstore.lab.chart.Distribution.Bin;
import sandstore.lab.chart.Distribution.Sample;
import sandstore.lab.chart.TimeSeries;
import sandstore.lab.chart.TimeSeries.Curve;
import sandstore.lab.chart.TimeSeries.Mark;
import sandstore.lab.chart.TimeSeries.Tone;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

final class ChartPaintersTest {
  private static List<String> draw(Distribution chart, int width, int height) {
    Canvas canvas = new Canvas(width, height);
    DistributionPainter.draw(canvas, chart, Ink.PLAIN);
    return canvas.lines();
  }

  @Test
  void barsEndAtTheirValuesAndMarksStandAtTheirSeconds() {
    List<Double> ok = new ArrayList<>(Collections.nCopies(12, 10.0));
    ok.addAll(Collections.nCopies(12, 0.0));
    List<Double> attempts = new ArrayList<>(Collections.nCopies(12, 10.0));
    attempts.addAll(Collections.nCopies(12, 40.0));
    var chart =
        TimeSeries.of(
            "",
            ChartUnit.COUNT,
            100,
            List.of(new Curve("OK", Tone.GOOD, ok), new Curve("all", Tone.DIM, attempts)),
            List.of(new Mark(3, Mark.Kind.LEADER, "old"), new Mark(88, Mark.Kind.FAULT, "cut")));
    Canvas canvas = new Canvas(32, 6);
    TimeSeriesPainter.draw(canvas, chart);
    assertThat(canvas.lines())
        .containsExactly(
            "                   ▲ cut",
            "     40┤           ┊⣿⣿⣿⣿⣿⣿⣿⣿⣿⣿⣿⣿",
            "       │           ┊⣿⣿⣿⣿⣿⣿⣿⣿⣿⣿⣿⣿",
            "     20┤           ┊⣿⣿⣿⣿⣿⣿⣿⣿⣿⣿⣿⣿",
            "       │████████████⣿⣿⣿⣿⣿⣿⣿⣿⣿⣿⣿⣿",
            "      0┴ -20 s ─── -10 s ── now");
    assertThat(canvas.lines(true).get(4)).isEqualTo("       |############............");
  }

  @Test
  void eachLabelOfATimeSeriesIsWholeAtAnySize() {
    Random random = new Random(2);
    for (int run = 0; run < 500; run++) {
      Canvas canvas = new Canvas(random.nextInt(140), random.nextInt(14));
      int seconds = TimeSeriesPainter.seconds(canvas.width());
      var values = random.doubles(seconds, 0, Math.pow(10, random.nextInt(5))).boxed().toList();
      List<Mark> marks =
          random
              .ints(6, 0, seconds)
              .sorted()
              .mapToObj(s -> new Mark(s, Mark.Kind.FAULT, "fault"))
              .toList();
      TimeSeriesPainter.draw(
          canvas,
          TimeSeries.of(
              "", ChartUnit.MILLIS, seconds - 1, List.of(new Curve("", Tone.DIM, values)), marks));
      if (canvas.width() > 8) {
        assertThat(canvas.lines())
            .allMatch(line ->
                line.replaceAll("^ *(0|[\\d.]+ m?s)[┤┴]| (-\\d+ s|now|fault)( |$)", "")
                    .matches("[^\\w.-]*"));
      }
    }
  }

  @Test
  void percentilesStandBelowTheirPartOfTheHistogram() {
    Random random = new Random(3);
    for (int run = 0; run < 300; run++) {
      double p50 = Math.pow(10, random.nextDouble(-1, 2));
      double p99 = p50 * random.nextDouble(3, 200);
      List<Bin> bins = List.of(new Bin(p50, p50 * 1.0001, 97), new Bin(p99 / 1.0001, p99, 3));
      Sample sample = new Sample("lossy", "100 gets", p50, p99, bins);
      List<String> lines =
          draw(Distribution.of("", List.of(sample)), random.nextInt(60, 160), random.nextInt(3, 9));
      String line = lines.get(lines.size() - 2);
      String above = lines.get(lines.size() - 3);
      assertThat(line).contains(sample.p50Label() + " ├", "┤ " + sample.p99Label());
      assertThat(above.charAt(line.indexOf('├'))).isBetween('▁', '█');
      assertThat(above.charAt(line.indexOf('┤'))).isBetween('▁', '█');
    }
  }

  @Test
  void samplesShareOneAxisAndTheNewestOnesRemainInFewRows() {
    Distribution chart =
        Distribution.of(
            "",
            List.of(
                new Sample("first", "", 2, 9, List.of()),
                new Sample("lossy", "", 10, 1000, List.of()),
                new Sample("hedged", "", 10, 100, List.of())));
    assertThat(draw(chart, 62, 3))
        .containsExactly(
            "lossy              p50 10 ms ├───────────────────┤ p99 1 s",
            "hedged             p50 10 ms ├─────────┤ p99 100 ms",
            "log scale        1 ms ──── 10 ms ── 100 ms ──── 1 s");
    for (int width = 0; width < 70; width++) {
      for (int height = 0; height < 12; height++) {
        assertThat(draw(chart, width, height))
            .allMatch(line -> !line.replaceAll("p\\d\\d \\d+ m?s", "").contains("p"));
      }
    }
  }
}
