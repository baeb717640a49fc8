package sandstore.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import sandstore.wire.NodeId;

class RaftTrafficTest {
  private static final NodeId PEER = NodeId.of(2);

  @Test
  void isSteadyOnlyAfterSomeSecondsWithoutAGap() {
    RaftTraffic traffic = new RaftTraffic(333);
    for (long now = 0; now <= 4_000; now += 250) {
      assertThat(traffic.isSteady(PEER, now)).isFalse();
      traffic.record(PEER, now);
    }
    assertThat(traffic.isSteady(PEER, 4_333)).isTrue();
    assertThat(traffic.isSteady(PEER, 4_334)).isFalse();
    traffic.record(PEER, 5_000);
    assertThat(traffic.isSteady(PEER, 5_000)).isFalse();
  }
}
