// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.joined;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import sandstore.proto.HelloResponse;

final class ClockOffsetTest {
  private static final long MILLI = 1_000_000;

  @Test
  void theShortestRoundTripCounts() {
    ClockOffset offset = new ClockOffset();

    // The other monotonic clock is 5 s ahead, and its wall clock 3 s behind.
    offset.add(
        0,
        2 * MILLI,
        10_002,
        HelloResponse.newBuilder().setNanos(5_001 * MILLI).setAtMillis(7_001).build());
    offset.add(
        100 * MILLI,
        900 * MILLI,
        10_900,
        HelloResponse.newBuilder().setNanos(5_101 * MILLI).setAtMillis(7_101).build());

    assertThat(offset.best()).isEqualTo(new ClockOffset.Sample(2 * MILLI, 5_000 * MILLI, -3_000));
  }
}
