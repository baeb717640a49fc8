// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DifferenceTest {
  private static final int RUNS = 4000;

  /** Skewed, as latencies are. The true median is 1. */
  private static double latency(Random random) {
    return Math.exp(random.nextGaussian());
  }

  private static Samples draw(int count, DoubleSupplier value) {
    return new Samples(DoubleStream.generate(value).limit(count).boxed().toList());
  }

  @Test
  void theIntervalHasTheRanksOfTheBinomialTable() {
    Function<Integer, Optional<Samples.Interval>> ranks =
        count ->
            Samples.of(IntStream.rangeClosed(1, count).boxed().toList(), rank -> rank).interval();
    assertThat(ranks.apply(5)).isEmpty();
    assertThat(ranks.apply(6)).contains(new Samples.Interval(1, 6));
    assertThat(ranks.apply(10)).contains(new Samples.Interval(2, 9));
    assertThat(ranks.apply(30)).contains(new Samples.Interval(10, 21));
    assertThat(ranks.apply(100)).contains(new Samples.Interval(40, 61));
  }

  @Test
  void aValueThatIsNotKnownIsLeftOut() {
    assertThat(new Samples(List.of(4.0, Double.NaN, 1.0)).median()).isEqualTo(2.5);
    assertThat(new Samples(List.of()).median()).isNaN();
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 9, 17, 30})
  void theIntervalHoldsTheTrueMedianAndEqualVariantsRarelyDiffer(int count) {
    Random random = new Random(count);
    int missed = 0;
    int different = 0;
    for (int run = 0; run < RUNS; run++) {
      Samples.Interval interval = draw(count, () -> latency(random)).interval().orElseThrow();
      missed += interval.low() > 1 || interval.high() < 1 ? 1 : 0;
      different +=
          new Difference(
                          draw(
                              count,
                              () -> {
                                double first = latency(random);
                                return first - latency(random);
                              }))
                      .verdict()
                  == Difference.Verdict.NOISE
              ? 0
              : 1;
    }
    assertThat(missed).isLessThan(RUNS * 6 / 100);
    assertThat(different).isLessThan(RUNS * 4 / 100);
  }

  @Test
  void aVerdictNeedsSixPairsThatAgree() {
    assertThat(new Difference(draw(5, () -> 3)).verdict()).isEqualTo(Difference.Verdict.UNDECIDED);
    assertThat(new Difference(draw(6, () -> 3)).verdict()).isEqualTo(Difference.Verdict.HIGHER);
    assertThat(new Difference(draw(6, () -> -3)).verdict()).isEqualTo(Difference.Verdict.LOWER);
    assertThat(new Difference(draw(6, () -> 0)).verdict()).isEqualTo(Difference.Verdict.NOISE);
  }
}
