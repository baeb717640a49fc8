// SPDX-License-Identifier: Apache-2.0
package sandstore.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sandstore.proto.LatencyReport;
import sandstore.proto.Waited;
import sandstore.wire.SiteMap;
import sandstore.wire.clock.ClusterClock;

/** A verdict does not outlast its samples. */
@Tag("slow")
final class SlowNodeTrackerTest {
  @Tag("prove")
  @Test
  void aVerdictEndsWithoutAnotherReport() {
    LatencyReport.Builder report = LatencyReport.newBuilder();
    for (int ago = 3000; ago >= 0; ago -= 1000) {
      var sample = Waited.newBuilder().setWhat(Waited.For.WRITE).setMillisAgo(ago);
      report
          .addWaited(sample.setNode("node1").setMicros(1000))
          .addWaited(sample.setNode("node2").setMicros(900_000));
    }
    var tracker = new SlowNodeTracker(event -> {}, () -> SiteMap.NONE, ClusterClock.REAL);
    assertThat(tracker.reported(report.build()).getSlowList()).containsExactly("node2");
    await()
        .untilAsserted(() -> {
          tracker.review();
          assertThat(tracker.known()).isEmpty();
        });
  }
}
