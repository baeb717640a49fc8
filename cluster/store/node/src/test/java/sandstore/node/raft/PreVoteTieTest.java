package sandstore.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import org.junit.jupiter.api.Test;

class PreVoteTieTest {
  private final PreVoteTie node2 = new PreVoteTie();

  private static RequestVoteRequest preVote(int from, int to, long lastIndex) {
    return RequestVoteRequest.newBuilder()
        .setGroupId("g")
        .setServerId("node" + from)
        .setPeerId("node" + to)
        .setTerm(2)
        .setLastLogTerm(1)
        .setLastLogIndex(lastIndex)
        .setPreVote(true)
        .build();
  }

  @Test
  void givesWayBrieflyToAnEarlierNameWhoseLogIsNotOlder() {
    node2.onRequest(preVote(3, 2, 7), 0);
    assertThat(node2.givesWay(preVote(2, 3, 7), 1)).isFalse();

    node2.onRequest(preVote(1, 2, 7), 0);
    assertThat(node2.givesWay(preVote(2, 3, 7), 1)).isTrue();
    assertThat(node2.givesWay(preVote(2, 3, 8), 1)).as("its own log is newer").isFalse();
    assertThat(node2.givesWay(preVote(2, 3, 7), 1_000_000_000)).as("a second later").isFalse();
    assertThat(node2.givesWay(preVote(2, 3, 7).toBuilder().setPreVote(false).build(), 1))
        .as("a real vote")
        .isFalse();
  }
}
