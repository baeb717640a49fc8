package sandstore.node.raft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.google.common.collect.Iterables;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import sandstore.node.journal.QuarantinedException;
import sandstore.node.journal.VotingGroup;
import sandstore.node.metadata.MemberTable;
import sandstore.proto.Claim;
import sandstore.proto.ConfigureRequest.Step;
import sandstore.proto.Failure;
import sandstore.proto.HeartbeatRequest;
import sandstore.proto.VouchRequest;
import sandstore.proto.VouchResponse;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.member.Voters;

/**
 * Changes Raft's configuration, one peer at a time, so that the old and the new majority always
 * overlap (Ongaro, "Consensus: Bridging Theory and Practice", 2014, section 4.1). JRaft also uses
 * joint consensus (section 4.3), which is safe for any change.
 *
 * @param member throws DefiniteFailure while Raft is not running on this node
 * @param notLeader returns the error that names the leader
 */
record RaftGroup(
    PeerId self,
    Supplier<RaftMember> member,
    Supplier<DefiniteFailure> notLeader,
    FailStop failStop,
    HistoryCheck history,
    Supplier<MemberTable> applied)
    implements VotingGroup {
  @Override
  public MemberTable members() {
    return applied.get();
  }

  @Override
  public VotingGroup.Votes votes() {
    Configuration now = member.get().configuration();
    return new VotingGroup.Votes(Peers.texts(now.getPeers()), Peers.texts(now.getLearners()));
  }

  @Override
  public CompletableFuture<Void> configure(Step step, NodeId node, long generation) {
    RaftMember m = member.get();
    if (!m.node().isLeader(false)) {
      return CompletableFuture.failedFuture(notLeader.get());
    }
    PeerId peer = Peers.of(node, generation);
    Configuration now = m.configuration();
    return switch (step) {
      case ADD_LEARNER -> addLearner(m, now, peer);
      case ADD_VOTER -> addVoter(m, now, peer);
      case REMOVE -> remove(m, now, peer);
      case STEP_UNKNOWN, UNRECOGNIZED -> refused("no such step");
    };
  }

  private static CompletableFuture<Void> addLearner(RaftMember m, Configuration now, PeerId peer) {
    if (now.getPeers().contains(peer) || now.getLearners().contains(peer)) {
      return CompletableFuture.completedFuture(null);
    }
    return change(done -> m.node().addLearners(List.of(peer), done));
  }

  /** A learner stays one until the change that gives it a vote is committed. */
  private static CompletableFuture<Void> addVoter(RaftMember m, Configuration now, PeerId peer) {
    if (now.getPeers().contains(peer)) {
      return CompletableFuture.completedFuture(null);
    }
    if (now.getPeers().size() >= Voters.MAX_VOTERS) {
      return refused("there are " + Voters.MAX_VOTERS + " voters already");
    }
    return change(done -> m.addVoter(peer, done));
  }

  private CompletableFuture<Void> remove(RaftMember m, Configuration now, PeerId peer) {
    if (peer.equals(self)) {
      return refused("a leader does not remove itself: transfer leadership first");
    }
    if (now.getPeers().contains(peer)) {
      return change(done -> m.node().removePeer(peer, done));
    }
    return now.getLearners().contains(peer)
        ? change(done -> m.node().removeLearners(List.of(peer), done))
        : CompletableFuture.completedFuture(null);
  }

  private static CompletableFuture<Void> change(Consumer<Closure> change) {
    CompletableFuture<Void> future = new CompletableFuture<>();
    try {
      change.accept(status -> {
        if (status.isOk()) {
          future.complete(null);
        } else {
          future.completeExceptionally(ConfigurationOutcome.classify(status));
        }
      });
    } catch (IllegalArgumentException | IllegalStateException e) {
      return refused("raft refuses: " + e.getMessage());
    }
    return future;
  }

  private static CompletableFuture<Void> refused(String why) {
    return CompletableFuture.failedFuture(new DefiniteFailure(Failure.Code.BAD_REQUEST, why));
  }

  @Override
  public void transfer(NodeId to) {
    RaftMember m = member.get();
    PeerId peer = Iterables.find(m.configuration().getPeers(), p -> to.equals(Peers.node(p)), null);
    if (peer == null) {
      throw new DefiniteFailure(Failure.Code.BAD_REQUEST, to + " has no vote and cannot lead");
    }
    Status status = m.node().transferLeadershipTo(peer);
    if (!status.isOk()) {
      throw ConfigurationOutcome.notTransferred(status);
    }
  }

  @Override
  public CompletableFuture<Long> snapshot() {
    return member.get().snapshot();
  }

  @Override
  public VouchResponse vouch(VouchRequest request) {
    return history.vouch(
        request, rejectionReason(new NodeId(request.getNode()), request.getClaim()));
  }

  private @Nullable String rejectionReason(NodeId node, Claim claim) {
    RaftMember m = member.get();
    String inLog = m.membersInLog().rejectionReason(node, claim);
    if (inLog != null) {
      return inLog;
    }
    long durable = m.durableOn(Peers.of(node, claim.getGeneration()));
    return durable <= claim.getLastIndex()
        ? null
        : "it has lost log entries: it had acknowledged %s, but has only %s"
            .formatted(durable, claim.getLastIndex());
  }

  @Override
  public void heard(HeartbeatRequest heartbeat) {
    history.onHeartbeat(heartbeat);
  }

  @Override
  public void refusedBy(NodeId peer, String objection) {
    var reason = new QuarantinedException("peer", peer + " says that " + objection);
    history.onObjection(peer, reason, () -> failStop.damaged(reason));
  }

  @Override
  public void disableHistoryCheck(boolean disabled) {
    history.disable(disabled);
  }

  @Override
  public WholeLog wholeLog() {
    return member.get().wholeLog();
  }
}
