// SPDX-License-Identifier: Apache-2.0
package sandstore.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import sandstore.proto.Health;
import sandstore.proto.NodeState;
import sandstore.wire.NodeId;

final class HomeVotersTest {
  /**
   * The first second at which the leader of term 2 hands over to its one follower; -1 if it stays.
   */
  private static int handover(int leader, String follower, long chosenTerm, int behindAt) {
    HomeVoters voters = new HomeVoters();
    for (int second = 0; second < 30; second++) {
      NodeState.Builder state =
          NodeState.newBuilder().setTerm(2).setCommitIndex(second + 1L).addVoters(follower);
      state.addMembersBuilder().setNode(follower).setHealth(Health.ALIVE);
      state.addReplicatorsBuilder().setPeer(follower).setMatch(second == behindAt ? 0 : second);
      voters.observe(state.build(), TimeUnit.SECONDS.toNanos(second));
      if (voters.successor(NodeId.of(leader), TestSites.MAP, chosenTerm).isPresent()) {
        return second;
      }
    }
    return -1;
  }

  @Test
  void aHomeVoterTakesOverAfterTenSteadySeconds() {
    assertThat(handover(2, "node1", 1, -1)).isEqualTo(10);
    assertThat(handover(2, "node1", 0, 7)).isEqualTo(18);
  }

  @Test
  void aChosenLeaderAndOneAtHomeStay() {
    assertThat(handover(2, "node1", 2, -1)).isNegative();
    assertThat(handover(4, "node1", 0, -1)).isNegative();
  }

  @Test
  void onlyAWitnessHandsOverToAnotherDataSite() {
    assertThat(handover(3, "node5", 0, -1)).isEqualTo(10);
    assertThat(handover(2, "node5", 0, -1)).isNegative();
  }
}
