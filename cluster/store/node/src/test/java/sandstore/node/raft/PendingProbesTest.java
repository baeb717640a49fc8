package sandstore.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.google.protobuf.ByteString;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import sandstore.wire.NodeId;

class PendingProbesTest {
  private static final NodeId TWO = NodeId.of(2);
  private static final NodeId THREE = NodeId.of(3);

  private final PendingProbes probes = new PendingProbes();

  private static AppendEntriesRequest.Builder request(long previous) {
    return AppendEntriesRequest.newBuilder()
        .setGroupId("g")
        .setServerId("one")
        .setPeerId("two")
        .setTerm(3)
        .setPrevLogTerm(1)
        .setPrevLogIndex(previous)
        .setCommittedIndex(2);
  }

  private static AppendEntriesRequest probe(long previous) {
    return request(previous).setData(ByteString.EMPTY).build();
  }

  private static InvokeCallback asking() {
    return new InvokeCallback() {
      @Override
      public void complete(@Nullable Object result, @Nullable Throwable error) {}

      @Override
      public @Nullable Executor executor() {
        return null;
      }
    };
  }

  @Test
  void aHeartbeatIsNone() {
    assertThat(PendingProbes.isProbe(probe(4))).isTrue();
    assertThat(PendingProbes.isProbe(request(4).build())).isFalse();
  }

  private PendingProbes.Probe sent(NodeId peer, long previous, InvokeCallback asks) {
    return Objects.requireNonNull(probes.add(peer, probe(previous), asks), "it is sent");
  }

  private void notSent(NodeId peer, long previous, InvokeCallback asks) {
    assertThat(probes.add(peer, probe(previous), asks)).isNull();
  }

  @Test
  void theSameQuestionIsSentOnceAndItsAnswerIsForAll() {
    InvokeCallback first = asking();
    InvokeCallback second = asking();
    PendingProbes.Probe probe = sent(TWO, 4, first);
    sent(THREE, 4, asking());
    notSent(TWO, 4, second);

    assertThat(probes.finish(probe)).containsExactly(first, second);

    sent(TWO, 4, first);
  }

  @Test
  void aDifferentProbeIsSentAndNoCallbackIsLost() {
    InvokeCallback first = asking();
    InvokeCallback second = asking();
    InvokeCallback third = asking();
    InvokeCallback fourth = asking();
    PendingProbes.Probe at4 = sent(TWO, 4, first);
    notSent(TWO, 4, second);
    PendingProbes.Probe at3 = sent(TWO, 3, third);

    assertThat(probes.finish(at4)).containsExactly(first, second);
    notSent(TWO, 3, fourth);
    assertThat(probes.finish(at3)).containsExactly(third, fourth);
  }
}
