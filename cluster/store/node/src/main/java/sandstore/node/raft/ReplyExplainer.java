// SPDX-License-Identifier: Apache-2.0
package sandstore.node.raft;

import com.alipay.sofa.jraft.core.NodeInternals;
import com.alipay.sofa.jraft.core.ReplyQueue;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import sandstore.node.journal.JournalEvents;
import sandstore.proto.RuleApplied;
import sandstore.rules.CommitRules;
import sandstore.rules.LogPosition;
import sandstore.rules.PeerRole;
import sandstore.rules.PeerState;
import sandstore.rules.RaftDecision;
import sandstore.rules.RaftReply;
import sandstore.rules.RaftRequest;
import sandstore.rules.RaftRule;
import sandstore.rules.ReplyOrderRules;
import sandstore.rules.RequestKind;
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

  // The highest entry of each follower that JRaft was seen to count in one term. Guarded by this.
  private final Map<String, Long> counted = new HashMap<>();
  private long countedTerm;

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
    Map<String, Long> matches = countedMatches(reader, before.state());
    ReplyQueue queue = request.term() == before.state().term() ? queueOf(reader, asked) : null;
    handler.accept(effective);
    ReplyQueue queueAfter = queueOf(reader, asked);
    PeerState after = reader.read().state();
    RaftReply reply = RuleMessages.reply(request, from.name(), effective);
    RuleApplied.Builder event = RuleMessages.event(request, from.name()).setReply(true);
    if (queue != null && queueAfter != null && queueAfter.awaitsSameReply(queue)) {
      boolean queued = queueAfter.waiting().size() > queue.waiting().size();
      events.ruleApplied(
          event,
          reader.name(),
          queued ? ReplyOrderRules.queued(reply) : ReplyOrderRules.abandoned(reply));
      return;
    }
    List<RaftReply> batch = List.of(reply);
    if (queue != null) {
      batch = ReplyOrderRules.batch(reply, nextInLine(queue, before.state(), from));
      batch.stream()
          .filter(RaftReply::accepted)
          .forEach(yes -> counted.merge(yes.sender(), yes.request().lastIndex(), Math::max));
    }
    counted.forEach((follower, index) -> matches.merge(follower, index, Math::max));
    RaftDecision decision = decide(before, batch, matches);
    if (decision.rule() == RaftRule.TOO_FEW_PRE_VOTES && !effective.equals(answer)) {
      decision =
          RaftDecision.no(
              RaftRule.PRE_VOTE_TIE,
              "does not count the yes of " + from,
              "a node with an earlier name is asking at the same time, and its log is not older");
    }
    if (!isConfirmed(decision, before, after, batch.get(batch.size() - 1), matches)) {
      events.stateMoved(event);
    } else if (decision.rule() != RaftRule.LATE_REPLY || holdsMessages.getAsBoolean()) {
      event.setStepsDown(
          decision.rule() == RaftRule.HIGHER_TERM && before.state().role() == PeerRole.LEADER);
      events.ruleApplied(event, reader.name(), decision);
    }
  }

  /** Whether this thread is inside {@link #handle}, which must see the effect of the reply. */
  boolean isHandling() {
    return Thread.holdsLock(this);
  }

  /** A reply that JRaft has queued or ignored has not raised its next index, and does not count. */
  private Map<String, Long> countedMatches(PeerStateReader reader, PeerState state) {
    if (countedTerm != state.term()) {
      countedTerm = state.term();
      counted.clear();
    }
    Map<String, Long> matches = replication.matches(state.term());
    for (NodeInternals.Replication follower : reader.internals().replications()) {
      matches.computeIfPresent(
          Peers.name(follower.peer()), (name, match) -> Math.min(match, follower.next() - 1));
    }
    matches.put(reader.name(), Math.min(reader.disk().lastIndex(), state.log().lastIndex()));
    return matches;
  }

  /** Returns null if the reply to this request passes no queue. */
  private static @Nullable ReplyQueue queueOf(PeerStateReader reader, Message request) {
    if (request instanceof AppendEntriesRequest append && !RaftRpcDescriber.isHeartbeat(append)) {
      return reader.inputs().replyQueue(PeerId.parsePeer(append.getPeerId()));
    }
    return request instanceof InstallSnapshotRequest install
        ? reader.inputs().replyQueue(PeerId.parsePeer(install.getPeerId()))
        : null;
  }

  private static List<RaftReply> nextInLine(ReplyQueue queue, PeerState leader, NodeId follower) {
    List<RaftReply> replies = new ArrayList<>();
    for (ReplyQueue.EarlyReply early : queue.nextInLine()) {
      if (!(early.reply() instanceof AppendEntriesResponse answer)) {
        break;
      }
      var previous = new LogPosition(early.previous().getIndex(), early.previous().getTerm());
      List<Long> terms =
          LongStream.rangeClosed(1, early.entries())
              .mapToObj(n -> leader.log().termAt(previous.index() + n))
              .toList();
      var request =
          new RaftRequest(RequestKind.APPEND, leader.name(), leader.term(), previous, terms);
      replies.add(RuleMessages.reply(request, follower.name(), answer));
    }
    return replies;
  }

  private static RaftDecision decide(
      PeerStateReader.Observed before, List<RaftReply> batch, Map<String, Long> matches) {
    RaftReply reply = batch.get(0);
    return switch (reply.request().kind()) {
      case PRE_VOTE -> VoteRules.onReply(before.state(), reply, before.preVotes());
      case VOTE -> VoteRules.onReply(before.state(), reply, before.votes());
      default -> ReplyOrderRules.onBatch(before.state(), batch, matches);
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
      case IGNORED_TERM -> after.term() < reply.term();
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
