// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class DurationHistogramTest {
  private final DurationHistogram durations = new DurationHistogram();

  @Test
  void anEmptyHistogramReportsZeros() {
    assertThat(durations.secondsAt(0.5)).isZero();
    assertThat(durations.snapshot("rpc").getCountsList()).hasSize(13).containsOnly(0L);
  }

  @Test
  void aQuantileIsRightToOnePercent() {
    for (long micros = 1; micros <= 1000; micros++) {
      durations.add(micros * 1000);
    }

    assertThat(durations.secondsAt(0.5)).isCloseTo(0.0005, withinPercentage(1));
    assertThat(durations.secondsAt(0.99)).isCloseTo(0.00099, withinPercentage(1));
  }

  @Test
  void eachDurationCountsInTheFirstBucketWhoseBoundItDoesNotExceed() {
    for (long nanos : new long[] {0, 100_000, 101_000, 1_000_000_000}) {
      durations.add(nanos);
    }
    durations.add(Duration.ofDays(1).toNanos());

    var snapshot = durations.snapshot("rpc");

    assertThat(snapshot.getBoundsList())
        .startsWith(0.0001, 0.0005)
        .endsWith(1.0, 2.5, 10.0, Double.POSITIVE_INFINITY);
    assertThat(snapshot.getCountsList())
        .containsExactly(2L, 1L, 0L, 0L, 0L, 0L, 0L, 0L, 0L, 1L, 0L, 0L, 1L);
    assertThat(snapshot.getSum()).isEqualTo(86_401.000201);
  }
}
