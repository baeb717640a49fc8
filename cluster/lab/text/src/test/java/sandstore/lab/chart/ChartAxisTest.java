// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Random;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import sandstore.lab.chart.ChartAxis.Tick;

final class ChartAxisTest {
  private static List<String> labels(ChartUnit unit, double... values) {
    return ChartAxis.covering(DoubleStream.of(values), unit).ticks().stream()
        .map(Tick::label)
        .toList();
  }

  @Test
  void ticksAreRoundAndHaveTheirUnit() {
    assertThat(labels(ChartUnit.COUNT)).containsExactly("0", "1", "2");
    assertThat(labels(ChartUnit.COUNT, 37)).containsExactly("0", "10", "20", "30", "40");
    assertThat(labels(ChartUnit.MILLIS, 0.3, 0.9)).containsExactly("0", "0.5 ms", "1 ms");
    assertThat(labels(ChartUnit.BYTES, 2_000_000))
        .containsExactly("0", "512 KiB", "1 MiB", "1.5 MiB", "2 MiB");
  }

  @Test
  void onlyTimesWithALongTailGetALogarithmicScale() {
    assertThat(labels(ChartUnit.MILLIS, 0, 5.6, 519))
        .containsExactly("1 ms", "10 ms", "100 ms", "1 s");
    assertThat(labels(ChartUnit.MILLIS, 5.6, 59)).startsWith("0");
    assertThat(labels(ChartUnit.COUNT, 1, 5000)).startsWith("0");
  }

  @Test
  void theTicksCoverAnyValues() {
    Random random = new Random(1);
    List<ChartUnit> units = List.of(ChartUnit.values());
    for (int run = 0; run < 1000; run++) {
      ChartUnit unit = units.get(run % units.size());
      double[] values = random.doubles(2, -3, 7).map(power -> Math.pow(10, power)).toArray();
      ChartAxis axis = ChartAxis.covering(DoubleStream.of(values), unit);
      for (double value : values) {
        assertThat(value).isBetween(axis.from(), axis.to());
      }
      assertThat(axis.ticks()).hasSizeBetween(2, ChartAxis.MAX_TICKS);
      assertThat(axis.ticks()).extracting(Tick::label).doesNotHaveDuplicates();
      int steps = 1 + random.nextInt(6);
      assertThat(axis.ticks(steps))
          .hasSizeLessThanOrEqualTo(steps + 1)
          .extracting(Tick::position)
          .startsWith(0.0)
          .endsWith(1.0);
    }
  }

  @Test
  void aStackedCurveStandsOnTheOther() {
    var low = new TimeSeries.Curve("", TimeSeries.Tone.BAD, List.of(4.0, 4.0));
    var high = new TimeSeries.Curve("", TimeSeries.Tone.WARN, List.of(0.0, 4.0));
    TimeSeries chart = TimeSeries.of("", ChartUnit.COUNT, 1, List.of(low, high), List.of()).stack();
    assertThat(chart.height(0, 1)).hasValue(0.5);
    assertThat(chart.height(1, 1)).hasValue(1);
    assertThat(chart.height(1, 0)).isEmpty();
  }

  @Test
  void secondsCountBackFromTheLastOne() {
    ChartAxis axis = ChartAxis.ofSeconds(500, 45);
    assertThat(axis.ticks())
        .extracting(Tick::label)
        .containsExactly("-40 s", "-30 s", "-20 s", "-10 s", "now");
    assertThat(axis.ticks().get(1).position()).isCloseTo(axis.position(470), within(1e-9));
    for (int seconds = 1; seconds < 600; seconds++) {
      assertThat(ChartAxis.ofSeconds(0, seconds).ticks()).hasSizeBetween(1, ChartAxis.MAX_TICKS);
    }
  }
}
