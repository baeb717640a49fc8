// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.eventtext;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import sandstore.proto.LeaderStepped;
import sandstore.proto.NodeExited;

class EventCausesTest {
  @Test
  void theFieldDecidesAndNotTheText() {
    var exit = NodeExited.newBuilder().setCause("killed by the lab");
    assertThat(EventCauses.isByLab(exit.setByLab(false).build())).isFalse();
    assertThat(EventCauses.isByLab(exit.setByLab(true).setCause("ended").build())).isTrue();
    assertThat(EventCauses.isTransfer(LeaderStepped.newBuilder().setTransfer(true).build()))
        .isTrue();
  }

  @Test
  void olderRecordingsKeepTheirMeaning() {
    var exit = NodeExited.newBuilder();
    assertThat(EventCauses.isByLab(exit.setCause("stopped by the lab").build())).isTrue();
    assertThat(EventCauses.isByLab(exit.setCause("exit status 1: /made by the lab").build()))
        .isFalse();
    var step = LeaderStepped.newBuilder().setReason("it hands leadership over");
    assertThat(EventCauses.isTransfer(step.build())).isTrue();
  }
}
