// SPDX-License-Identifier: Apache-2.0
package sandstore.node.standalone;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import sandstore.proto.AdmitNode;
import sandstore.proto.ConfigureRequest;
import sandstore.proto.ConfigureResponse;
import sandstore.proto.Failure;
import sandstore.proto.HelloResponse;
import sandstore.proto.Holding;
import sandstore.proto.KnownMember;
import sandstore.proto.MemberEntry;
import sandstore.proto.MemberServiceGrpc;
import sandstore.proto.Operation;
import sandstore.proto.OperationResult;
import sandstore.proto.ProposeRequest;
import sandstore.proto.TableRequest;
import sandstore.proto.TableResponse;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.standalone.ClusterFile;

/**
 * Makes a node with an empty folder a member, by calls to the leader. Its old generation loses its
 * vote first. The new one gets the log before it gets a vote. Each step can be repeated after a
 * failure, and throws gRPC's status if the leader refuses or is silent.
 */
record Admission(Channels channels, ClusterFile.Entry self) {
  private static final long TIMEOUT_SECONDS = 10;
  private static final int MAX_VOTERS = 5;

  /**
   * Begins the node's next generation.
   *
   * @throws DefiniteFailure if that would give up the only copy of a chunk
   */
  Seat admit(NodeId leader, HelloResponse hello) {
    String name = self.id().name();
    TableResponse table = stub(leader).table(TableRequest.getDefaultInstance());
    long only =
        table.getHoldingsList().stream()
            .filter(h -> h.getNode().equals(name))
            .mapToLong(Holding::getOnlyCopies)
            .sum();
    if (only > 0) {
      throw new DefiniteFailure(
          Failure.Code.BAD_REQUEST,
          "its old folder has the only copy of %s %s; put it back, or give them up: member remove %s --force"
              .formatted(only, only == 1 ? "chunk" : "chunks", name));
    }
    for (String peer : Iterables.concat(table.getVotersList(), table.getLearnersList())) {
      if (peer.startsWith(name + ":")) {
        configure(
            leader,
            ConfigureRequest.Step.REMOVE,
            Long.parseLong(peer.substring(name.length() + 1)));
      }
    }
    List<KnownMember> members = new ArrayList<>(hello.getMembersList());
    // A founder is in generation 1, even if the table does not have it yet.
    long last = members.removeIf(member -> member.getAddress().getNode().equals(name)) ? 1 : 0;
    long generation =
        1
            + table.getMembersList().stream()
                .filter(m -> m.getNode().equals(name))
                .mapToLong(MemberEntry::getGeneration)
                .max()
                .orElse(last);
    var admission =
        AdmitNode.newBuilder().setNode(name).setZone(self.zone()).setGeneration(generation);
    OperationResult result =
        stub(leader)
            .decide(
                ProposeRequest.newBuilder()
                    .setOperation(Operation.newBuilder().setAdmitNode(admission))
                    .build())
            .getResult();
    if (result.hasFailure()) {
      throw StoreException.of(result.getFailure());
    }
    members.add(KnownMember.newBuilder().setAddress(self.address()).setZone(self.zone()).build());
    return Seat.fresh(generation, false, members, hello.getFormat());
  }

  /**
   * Asks for the log, and then for a vote if there is room.
   *
   * @param caughtUp whether the node has applied what the leader had committed
   * @return whether the join is complete
   */
  boolean advance(NodeId leader, long generation, boolean caughtUp) {
    ConfigureResponse now = configure(leader, ConfigureRequest.Step.ADD_LEARNER, generation);
    if (caughtUp && now.getVotersCount() < MAX_VOTERS) {
      configure(leader, ConfigureRequest.Step.ADD_VOTER, generation);
    }
    return caughtUp;
  }

  private ConfigureResponse configure(NodeId leader, ConfigureRequest.Step step, long generation) {
    return stub(leader)
        .configure(
            ConfigureRequest.newBuilder()
                .setStep(step)
                .setNode(self.id().name())
                .setGeneration(generation)
                .build());
  }

  private MemberServiceGrpc.MemberServiceBlockingStub stub(NodeId leader) {
    return MemberServiceGrpc.newBlockingStub(channels.free(leader))
        .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }
}
