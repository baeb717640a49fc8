// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.member;

import com.google.common.collect.Iterables;
import java.util.function.Function;
import sandstore.proto.AdmitNode;
import sandstore.proto.ConfigureRequest;
import sandstore.proto.ConfigureRequest.Step;
import sandstore.proto.ConfigureResponse;
import sandstore.proto.Failure;
import sandstore.proto.MemberEntry;
import sandstore.proto.MemberServiceGrpc.MemberServiceBlockingStub;
import sandstore.proto.Operation;
import sandstore.proto.OperationResult;
import sandstore.proto.ProposeRequest;
import sandstore.proto.TableResponse;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;

/**
 * The steps by which a node with an empty folder, new or wiped, joins a Raft cluster. The lab runs
 * them for the nodes that it starts. A standalone node runs them for itself.
 *
 * <ol>
 *   <li>{@link #admit} removes the node's old generation from Raft, and begins the next one.
 *   <li>The caller records that generation durably, and starts the node.
 *   <li>{@link #addLearner} makes the leader send it the log.
 *   <li>When it has caught up, {@link #promote} gives it a vote.
 * </ol>
 *
 * <p>Each step can be repeated after a failure. An empty folder never reuses a generation, not even
 * that of an interrupted join: a lost folder may have voted under it.
 */
public record JoinProtocol(NodeId node, Leader leader) {
  private static final int PROMOTION_ATTEMPTS = 5;

  /** Sends requests to the leader. It decides about timeouts, retries and exceptions. */
  public interface Leader {
    /** Sends an idempotent request. {@code what} names it in errors. */
    <T> T send(String what, Function<MemberServiceBlockingStub, T> request)
        throws InterruptedException;
  }

  /**
   * Begins the node's next generation, and returns it.
   *
   * @param table the leader's current table of members
   * @param wasMember whether the node has been a member; the table may lack a founder
   * @throws StoreException if the leader refuses the generation
   */
  public long admit(TableResponse table, String zone, boolean wasMember)
      throws InterruptedException {
    String prefix = node.name() + ":";
    for (String peer : Iterables.concat(table.getVotersList(), table.getLearnersList())) {
      if (peer.startsWith(prefix)) {
        remove(Long.parseLong(peer.substring(prefix.length())));
      }
    }
    long generation = lastGeneration(table, wasMember) + 1;
    var admit = AdmitNode.newBuilder().setNode(node.name()).setZone(zone).setGeneration(generation);
    var request =
        ProposeRequest.newBuilder().setOperation(Operation.newBuilder().setAdmitNode(admit));
    OperationResult result =
        leader.send("admitting " + node, stub -> stub.decide(request.build())).getResult();
    if (result.hasFailure()) {
      throw StoreException.of(result.getFailure());
    }
    return generation;
  }

  /** A founder is in generation 1, but enters the table only when it registers. */
  private long lastGeneration(TableResponse table, boolean wasMember) {
    return table.getMembersList().stream()
        .filter(member -> member.getNode().equals(node.name()))
        .mapToLong(MemberEntry::getGeneration)
        .findAny()
        .orElse(wasMember ? 1 : 0);
  }

  /** Makes the node a learner, unless it is a peer already. Returns Raft's configuration. */
  public ConfigureResponse addLearner(long generation) throws InterruptedException {
    return configure("adding " + node + " as a learner", Step.ADD_LEARNER, generation);
  }

  /**
   * Gives the node a vote if there is room. Returns whether it votes now. The leader waits only one
   * election timeout for an answer of the node, which a busy node can miss; so it is asked again.
   *
   * @throws DefiniteFailure with the code {@code UNREACHABLE} if the node missed each attempt
   */
  public boolean promote(long generation) throws InterruptedException {
    ConfigureResponse now = addLearner(generation);
    if (now.getVotersCount() >= Voters.MAX_VOTERS) {
      return now.getVotersList().contains(node.name() + ":" + generation);
    }
    for (int attempt = 1; ; attempt++) {
      try {
        configure("making " + node + " a voter", Step.ADD_VOTER, generation);
        return true;
      } catch (DefiniteFailure e) {
        if (e.code() != Failure.Code.UNREACHABLE || attempt == PROMOTION_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  /** Removes a generation of the node from Raft's configuration. */
  public void remove(long generation) throws InterruptedException {
    configure("removing the vote of " + node, Step.REMOVE, generation);
  }

  private ConfigureResponse configure(String what, Step step, long generation)
      throws InterruptedException {
    var request =
        ConfigureRequest.newBuilder().setStep(step).setNode(node.name()).setGeneration(generation);
    return leader.send(what, stub -> stub.configure(request.build()));
  }
}
