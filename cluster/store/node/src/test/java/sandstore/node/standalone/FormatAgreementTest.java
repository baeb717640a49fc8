// SPDX-License-Identifier: Apache-2.0
package sandstore.node.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import sandstore.proto.HelloResponse;
import sandstore.wire.NodeId;

final class FormatAgreementTest {
  private static final List<NodeId> OTHERS = List.of(NodeId.of(2), NodeId.of(3));

  private static HelloResponse uses(int format, int newest) {
    return HelloResponse.newBuilder().setFormat(format).setNewestFormat(newest).build();
  }

  private static int next(boolean leads, HelloResponse... answers) {
    Map<NodeId, HelloResponse> byNode = new HashMap<>();
    for (int i = 0; i < answers.length; i++) {
      byNode.put(OTHERS.get(i), answers[i]);
    }
    return FormatAgreement.next(6, 8, leads, OTHERS, byNode);
  }

  @Test
  void theLeaderRaisesTheFormatToWhatAllMembersKnow() {
    assertThat(next(true, uses(6, 9), uses(6, 7))).isEqualTo(7);
    assertThat(next(true, uses(6, 9), uses(6, 9))).isEqualTo(8);
  }

  @Test
  void anOldMemberOrASilentOneHoldsItBack() {
    assertThat(next(true, uses(6, 8), uses(6, 6))).isEqualTo(6);
    assertThat(next(true, uses(6, 8))).isEqualTo(6);
  }

  @Test
  void aFollowerOnlyFollowsAlsoBeyondWhatItKnows() {
    assertThat(next(false, uses(6, 8), uses(6, 8))).isEqualTo(6);
    assertThat(next(false, uses(9, 9))).isEqualTo(9);
  }
}
