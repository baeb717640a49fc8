// SPDX-License-Identifier: Apache-2.0
package sandstore.node.raft;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.google.protobuf.Message;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import sandstore.node.journal.JournalEvents;
import sandstore.proto.RuleApplied;
import sandstore.rules.CommitRules;
import sandstore.rules.PeerRole;
import sandstore.rules.PeerState;
import sandstore.rules.RaftDecision;
import sandstore.rules.RaftReply;
import sandstore.rules.RaftRequest;
import sandstore.rules.RaftRule;
import sandstore.rules.VoteRules;
import sandstore.wire.NodeId;

/**
 * Reports what this node does with a reply: it counts a vote, commits, waits, or steps down. A
 * reason is reported only if JRaft's state afterwards is the one that the rule predicts.
 * Thread-safe.
 */
final class ReplyExplainer {
  private final JournalEvents events;
  private final Supplier<@Nullable PeerStateReader> peer;
  private final BooleanSupplier holdsMessages;
  private final ReplicationProgress replication;
  private final RaftMessageListener listener;

  /** Creates an explainer. The supplier of the peer returns null while Raft does not run. */
  ReplyExplainer(
      JournalEvents events,
      Supplier<@Nullable PeerStateReader> peer,
      BooleanSupplier holdsMessages,
      ReplicationProgress replication,
      RaftMessageListener listener) {
    this.events = events;
    this.peer = peer;
    this.holdsMessages = holdsMessages;
    this.replication = replication;
    this.listener = listener;
  }

  /** Whether the reply needs {@link #handle}. This method does not block. */
  boolean explains(Message request, Message reply) {
    if (request instanceof AppendEntriesRequest append
        && reply instanceof AppendEntriesResponse answer) {
      return answer.getTerm() > append.getTerm()
          || (holdsMessages.getAsBoolean() && !RaftRpcDescriber.isHeartbeat(append));
    }
    return request instanceof RequestVoteRequest
        || request instanceof InstallSnapshotRequest
        || request instanceof TimeoutNowRequest;
  }

  /**
   * Passes a reply to the listener and to JRaft, one reply at a time. It may wait for the disk.
   *
   * @param handler returns when JRaft has handled the reply
   */
  synchronized void handle(NodeId from, Message asked, Message answer, Consumer<Message> handler) {
    listener.onReply(asked, answer);
    Message effective = listener.afterTieBreak(asked, answer);
    PeerStateReader reader = peer.get();
    RaftRequest request = reader == null ? null : RuleMessages.request(reader.name(), asked);
    if (reader == null || request == null) {
      handler.accept(effective);
      return;
    }
    PeerStateReader.Observed before = reader.read();
    Map<String, Long> matches = replication.matches(before.state().term());
    matches.put(
        reader.name(), Math.min(reader.disk().lastIndex(), before.state().log().lastIndex()));
    handler.accept(effective);
    PeerState after = reader.read().state();

    RaftReply reply = RuleMessages.reply(request, from.name(), effective);
    RaftDecision decision = decide(before, reply, matches);
    if (decision.rule() == RaftRule.TOO_FEW_PRE_VOTES && !effective.equals(answer)) {
      decision =
          RaftDecision.no(
              RaftRule.PRE_VOTE_TIE,
              "does not count the yes of " + from,
              "a node with an earlier name is asking at the same time, and its log is not older");
    }
    RuleApplied.Builder event = RuleMessages.event(request, from.name()).setReply(true);
    boolean isError = !reply.accepted() && reply.term() == 0;
    if (isError || !isConfirmed(decision, before, after, reply, matches)) {
      events.stateMoved(event);
    } else if (decision.rule() != RaftRule.LATE_REPLY || holdsMessages.getAsBoolean()) {
      event.setStepsDown(
          decision.rule() == RaftRule.HIGHER_TERM && before.state().role() == PeerRole.LEADER);
      events.ruleApplied(event, reader.name(), decision);
    }
  }

  private static RaftDecision decide(
      PeerStateReader.Observed before, RaftReply reply, Map<String, Long> matches) {
    return switch (reply.request().kind()) {
      case PRE_VOTE -> VoteRules.onReply(before.state(), reply, before.preVotes());
      case VOTE -> VoteRules.onReply(before.state(), reply, before.votes());
      default -> CommitRules.onReply(before.state(), reply, matches);
    };
  }

  private static boolean isConfirmed(
      RaftDecision decision,
      PeerStateReader.Observed observed,
      PeerState after,
      RaftReply reply,
      Map<String, Long> matches) {
    PeerState before = observed.state();
    boolean sameTerm = after.term() == before.term() && !observed.changesVoters();
    return switch (decision.rule()) {
      case LATE_REPLY -> true; // a node never returns to a term or to an election
      case HIGHER_TERM -> after.term() == reply.term() && after.role() == PeerRole.FOLLOWER;
      case PRE_VOTE_MAJORITY ->
          after.term() == before.term() + 1 && after.role() == PeerRole.CANDIDATE;
      case MAJORITY_OF_VOTES -> sameTerm && after.role() == PeerRole.LEADER;
      case MAJORITY_OF_COPIES ->
          sameTerm && after.commitIndex() == CommitRules.onMajority(before, matches);
      case TOO_FEW_COPIES, ENTRY_OF_EARLIER_TERM, ALL_COMMITTED ->
          sameTerm && after.commitIndex() == before.commitIndex();
      default -> sameTerm && after.role() == before.role();
    };
  }
}
