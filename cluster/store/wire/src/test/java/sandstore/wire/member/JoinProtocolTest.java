// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import sandstore.proto.ConfigureRequest;
import sandstore.proto.ConfigureResponse;
import sandstore.proto.Failure;
import sandstore.proto.MemberEntry;
import sandstore.proto.MemberServiceGrpc;
import sandstore.proto.MemberServiceGrpc.MemberServiceBlockingStub;
import sandstore.proto.ProposeRequest;
import sandstore.proto.ProposeResponse;
import sandstore.proto.TableResponse;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;

final class JoinProtocolTest {
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final List<String> voters = new CopyOnWriteArrayList<>();
  private final AtomicInteger missedAnswers = new AtomicInteger();
  private final Server server;
  private final ManagedChannel channel;
  private final JoinProtocol protocol = new JoinProtocol(NodeId.of(1), new RecordingLeader());

  JoinProtocolTest() throws IOException {
    var anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    server =
        NettyServerBuilder.forAddress(anyPort).addService(new RecordingLeader()).build().start();
    channel =
        NettyChannelBuilder.forAddress(server.getListenSockets().get(0)).usePlaintext().build();
  }

  @AfterEach
  void close() {
    channel.shutdownNow();
    server.shutdownNow();
  }

  @Test
  void aNewNodeBeginsAtOneAndAnUnregisteredFounderAtTwo() throws InterruptedException {
    assertThat(protocol.admit(TableResponse.getDefaultInstance(), "a", false)).isEqualTo(1);
    assertThat(protocol.admit(TableResponse.getDefaultInstance(), "a", true)).isEqualTo(2);
  }

  @Test
  void anInterruptedJoinLosesItsVoteBeforeTheNextGenerationBegins() throws InterruptedException {
    var table = TableResponse.newBuilder().addVoters("node1:3").addVoters("node10:1");
    table.addMembersBuilder().setNode("node1").setGeneration(3).setState(MemberEntry.State.JOINING);

    assertThat(protocol.admit(table.build(), "a", true)).isEqualTo(4);
    assertThat(requests).containsExactly("REMOVE node1:3", "admit 4");
  }

  @Test
  void onlyFiveNodesVote() throws InterruptedException {
    voters.addAll(List.of("node2:1", "node3:1", "node4:1", "node5:1", "node6:1"));
    assertThat(protocol.promote(2)).isFalse();

    voters.remove("node6:1");
    assertThat(protocol.promote(2)).isTrue();
    assertThat(protocol.promote(2)).as("repeated").isTrue();
    assertThat(requests).containsOnlyOnce("ADD_VOTER node1:2");
  }

  @Test
  void aBusyLearnerGetsItsVoteAtALaterAttemptAndASilentOneGetsNone() throws InterruptedException {
    missedAnswers.set(7);
    assertThatThrownBy(() -> protocol.promote(2)).isInstanceOf(DefiniteFailure.class);
    assertThat(voters).isEmpty();
    assertThat(protocol.promote(2)).isTrue();
    assertThat(voters).containsExactly("node1:2");
  }

  private final class RecordingLeader extends MemberServiceGrpc.MemberServiceImplBase
      implements JoinProtocol.Leader {
    @Override
    public <T> T send(String what, Function<MemberServiceBlockingStub, T> request) {
      if (what.endsWith("a voter") && missedAnswers.getAndDecrement() > 0) {
        throw new DefiniteFailure(Failure.Code.UNREACHABLE, "it did not catch up");
      }
      return request.apply(MemberServiceGrpc.newBlockingStub(channel));
    }

    @Override
    public void decide(ProposeRequest request, StreamObserver<ProposeResponse> to) {
      requests.add("admit " + request.getOperation().getAdmitNode().getGeneration());
      to.onNext(ProposeResponse.getDefaultInstance());
      to.onCompleted();
    }

    @Override
    public void configure(ConfigureRequest request, StreamObserver<ConfigureResponse> to) {
      String peer = request.getNode() + ":" + request.getGeneration();
      requests.add(request.getStep() + " " + peer);
      if (request.getStep() == ConfigureRequest.Step.ADD_VOTER) {
        voters.add(peer);
      }
      to.onNext(ConfigureResponse.newBuilder().addAllVoters(voters).build());
      to.onCompleted();
    }
  }
}
