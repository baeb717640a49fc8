package sandstore.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class CallLatenciesTest {
  @Test
  void aPercentileIsRightToAFifth() {
    CallLatencies callLatencies = new CallLatencies();
    assertThat(callLatencies.percentile(0.5)).isZero();
    for (long micros = 1; micros <= 1000; micros++) {
      callLatencies.add(micros * 1000);
    }
    assertThat(callLatencies.percentile(0.5)).isBetween(500_000L, 625_000L);
    assertThat(callLatencies.percentile(0.99)).isBetween(990_000L, 1_240_000L);
    callLatencies.add(Long.MAX_VALUE);
    assertThat(callLatencies.percentile(1)).isEqualTo(Long.MAX_VALUE);
  }
}
