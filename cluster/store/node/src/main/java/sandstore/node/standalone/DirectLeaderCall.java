// SPDX-License-Identifier: Apache-2.0
package sandstore.node.standalone;

import io.grpc.Channel;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import sandstore.proto.MemberServiceGrpc;
import sandstore.proto.MemberServiceGrpc.MemberServiceBlockingStub;
import sandstore.wire.member.JoinProtocol;

/**
 * Sends a step of a node's own join to the leader, once. It throws gRPC's status if the leader
 * refuses or is silent. The node repeats the step in its next round.
 */
record DirectLeaderCall(Channel leader) implements JoinProtocol.Leader {
  private static final long TIMEOUT_SECONDS = 10;

  @Override
  public <T> T send(String what, Function<MemberServiceBlockingStub, T> request) {
    return request.apply(
        MemberServiceGrpc.newBlockingStub(leader)
            .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS));
  }
}
