// SPDX-License-Identifier: Apache-2.0
package sandstore.node.raft;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.google.protobuf.Message;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import sandstore.node.journal.JournalEvents;
import sandstore.proto.RuleApplied;
import sandstore.rules.PeerRole;
import sandstore.rules.PeerState;
import sandstore.rules.RaftDecision;
import sandstore.rules.RaftReply;
import sandstore.rules.RaftRequest;
import sandstore.rules.RaftRule;
import sandstore.rules.RequestKind;
import sandstore.rules.TermRules;
import sandstore.wire.NodeId;

/**
 * Reports why this node has answered a request as it did. It derives the reason from the state just
 * before JRaft handles the request. Thread-safe.
 *
 * <ul>
 *   <li>A reason is reported only if its reply is the one that JRaft has sent.
 *   <li>JRaft releases its lock in the middle of a vote. So the state afterwards must give the same
 *       reason.
 *   <li>Otherwise the event has no rule.
 * </ul>
 */
final class RequestExplainer {
  private final String self;
  private final JournalEvents events;
  private final Supplier<@Nullable PeerStateReader> peer;
  private final BooleanSupplier holdsMessages;

  // Requests of one kind take turns, so that one does not change the state that another has read.
  private final Object votes = new Object();
  private final Object entries = new Object();

  /** For each sender, the last refusal of a kind that repeats many times a second. */
  private final Map<String, String> repeated = new ConcurrentHashMap<>();

  /** Creates an explainer. The supplier of the peer returns null while Raft does not run. */
  RequestExplainer(
      String self,
      JournalEvents events,
      Supplier<@Nullable PeerStateReader> peer,
      BooleanSupplier holdsMessages) {
    this.self = self;
    this.events = events;
    this.peer = peer;
    this.holdsMessages = holdsMessages;
  }

  /**
   * Whether the request gets no event. This method does not block, and costs little for each
   * append.
   */
  boolean isRoutine(AppendEntriesRequest request) {
    PeerStateReader reader = peer.get();
    return reader == null
        || (reader.continuesLog(request)
            && (!holdsMessages.getAsBoolean() || RaftRpcDescriber.isHeartbeat(request)));
  }

  /**
   * Lets JRaft handle a request. It may wait for the disk.
   *
   * @param handler passes the request to JRaft, and later the reply to the given listener
   */
  void handle(NodeId from, long id, Message message, Consumer<Consumer<Message>> handler) {
    PeerStateReader reader = peer.get();
    RaftRequest request = RuleMessages.request(from.name(), message);
    if (reader == null || request == null) {
      handler.accept(reply -> {});
      return;
    }
    Runnable explained =
        () -> {
          PeerStateReader.Observed before = reader.read();
          handler.accept(reply -> report(reader, before, request, id, reply));
        };
    if (request.kind() == RequestKind.SNAPSHOT) {
      explained.run(); // the download can take minutes
    } else {
      synchronized (request.kind().isElection() ? votes : entries) {
        explained.run();
      }
    }
  }

  private void report(
      PeerStateReader reader,
      PeerStateReader.Observed observed,
      RaftRequest request,
      long id,
      Message message) {
    PeerState before = observed.state();
    RaftReply reply = RuleMessages.reply(request, self, message);
    RuleApplied.Builder event =
        RuleMessages.event(request, request.sender()).setId(id).setAccepted(reply.accepted());
    RaftDecision decision = request.decisionOf(before);
    if (RuleMessages.isBusy(message)) {
      reportOnce(
          event,
          RaftDecision.no(
              RaftRule.BUSY,
              "asks " + request.sender() + " to try again",
              "it is busy with a snapshot or with earlier entries"));
    } else if (isLeaderConflict(observed, reply)) {
      events.ruleApplied(
          event.setStepsDown(before.role() == PeerRole.LEADER),
          self,
          TermRules.leaderConflict(request, observed.leader()));
    } else if (!isConfirmed(decision, before, reply, reader)) {
      if (request.kind() != RequestKind.HEARTBEAT) {
        events.stateMoved(event);
      }
    } else {
      if (before.role() == PeerRole.LEADER && reply.term() > before.term()) {
        events.ruleApplied(
            event.clone().setId(0).setStepsDown(true),
            self,
            TermRules.higherTerm(before, request.sender(), request.term()));
      }
      if (request.kind() == RequestKind.HEARTBEAT) {
        if (!decision.accepted()) {
          reportOnce(event, decision);
        }
      } else if (request.kind() != RequestKind.APPEND
          || !decision.accepted()
          || decision.rule() == RaftRule.CONFLICTING_ENTRIES
          || holdsMessages.getAsBoolean()) {
        events.ruleApplied(event, self, decision);
      }
    }
  }

  private static boolean isLeaderConflict(PeerStateReader.Observed before, RaftReply reply) {
    RaftRequest request = reply.request();
    return !request.kind().isElection()
        && request.kind() != RequestKind.TIMEOUT_NOW
        && request.term() == before.state().term()
        && reply.term() == request.term() + 1
        && !before.leader().isEmpty()
        && !before.leader().equals(request.sender());
  }

  private boolean isConfirmed(
      RaftDecision decision, PeerState before, RaftReply reply, PeerStateReader reader) {
    RaftRequest request = reply.request();
    long term =
        request.kind() == RequestKind.PRE_VOTE
            ? before.term()
            : Math.max(before.term(), request.term());
    if (request.kind() == RequestKind.TIMEOUT_NOW && decision.accepted()) {
      term++;
    }
    if (reply.accepted() != decision.accepted() || reply.term() != term) {
      return false;
    }
    // A leader's request that was accepted changes the compared values itself.
    return (decision.accepted() && !request.kind().isElection())
        || request.decisionOf(reader.read().state()).sentence(self).equals(decision.sentence(self));
  }

  /** Reports that the {@link HistoryCheck} has kept a request from JRaft. It does not block. */
  void onHistoryRefusal(NodeId from, long id, Message message, String reason) {
    RaftRequest request = RuleMessages.request(from.name(), message);
    if (request != null) {
      reportOnce(
          RuleMessages.event(request, from.name()).setId(id),
          RaftDecision.no(RaftRule.HISTORY_CHECK, "refuses the requests of " + from, reason));
    }
  }

  /** Skips a repetition, unless the user may have delivered the message by hand. */
  private void reportOnce(RuleApplied.Builder event, RaftDecision decision) {
    String refusal = event.getTerm() + " " + decision.reason();
    boolean byHand =
        holdsMessages.getAsBoolean() && !event.getKind().equals(RequestKind.HEARTBEAT.rpc());
    if (!refusal.equals(repeated.put(event.getPeer(), refusal)) || byHand) {
      events.ruleApplied(event, self, decision);
    }
  }
}
