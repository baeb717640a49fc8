// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import sandstore.proto.ClockChanged;
import sandstore.proto.Event;

final class ClockViewTest {
  private ClusterView view = ClusterView.EMPTY;

  private static ClockChanged.Builder at(long nanos, long clusterNanos, double rate) {
    return ClockChanged.newBuilder().setNanos(nanos).setClusterNanos(clusterNanos).setRate(rate);
  }

  private ClockView fold(ClockChanged.Builder change) {
    view = EventFold.fold(view, Event.newBuilder().setNode("lab").setClockChanged(change).build());
    assertThat(ViewCodec.view(ViewCodec.of(view), view.order()).clock()).isEqualTo(view.clock());
    return view.clock();
  }

  @Test
  void convertsTimesAcrossAStopAStepAndSlowMotion() {
    fold(at(100, 100, 0));
    fold(at(200, 100, 1).setLimitNanos(130));
    ClockView clock = fold(at(300, 130, 0.1));
    assertThat(LongStream.of(50, 150, 210, 290, 400).map(clock::clusterNanos).toArray())
        .containsExactly(50, 100, 110, 130, 140);
  }

  @Test
  void aStepCountsAsStoppedAndKeepsTheLastRate() {
    fold(at(0, 0, 1.0 / 30));
    assertThat(
            fold(at(30, 1, 0).setReached("commit").setCause("node1 committed entry 7")).sentence())
        .isEqualTo("node1 committed entry 7");
    ClockView stepping = fold(at(40, 1, 1).setLimitNanos(9));
    assertThat(stepping.state()).isEqualTo("stopped");
    assertThat(ClockView.rateText(stepping.lastRate())).isEqualTo("1/30");
    assertThat(fold(at(50, 9, 1)).sentence()).isEmpty();
  }
}
