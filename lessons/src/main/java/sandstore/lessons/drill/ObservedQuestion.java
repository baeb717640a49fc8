// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.drill;

import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.lab.view.LogTerms;
import sandstore.lab.view.NodeView;
import sandstore.proto.Event;
import sandstore.proto.Role;
import sandstore.proto.RpcDetail;
import sandstore.proto.RpcHeld;
import sandstore.proto.RuleApplied;
import sandstore.rules.LogPosition;
import sandstore.rules.PeerRole;
import sandstore.rules.PeerState;
import sandstore.rules.RaftReply;
import sandstore.rules.RaftRequest;
import sandstore.rules.RequestKind;
import sandstore.rules.TermLog;
import sandstore.wire.NodeId;

/** Builds the question about a held message from what the lab has observed. Pure. */
record ObservedQuestion(EventTimeline events, Held held) {
  /** Returns the question, or throws a usage error that says why there is none. */
  NodeQuestion build() {
    ClusterView view = events.viewAt(events.last());
    RpcHeld message = held.message();
    RequestKind kind =
        RequestKind.named(message.getKind())
            .filter(known -> known != RequestKind.HEARTBEAT)
            .orElseThrow(
                () -> refusal("it is not a Raft message about a vote, an entry or a snapshot"));
    NodeView receiver =
        view.node(held.to())
            .filter(node -> node.alive() && node.known())
            .orElseThrow(() -> refusal(held.to() + " is not running"));
    PeerState state = state(receiver);
    if (!message.getReply()) {
      return NodeQuestion.about(state, request(kind, message.getDetail()));
    }
    RpcDetail asked =
        Streams.findLast(ofReceiver().filter(e -> e.getRpcSent().getId() == message.getId()))
            .map(e -> e.getRpcSent().getDetail())
            .orElseThrow(() -> refusal("the lab did not see its request"));
    RpcDetail answer = message.getDetail();
    RaftReply reply =
        new RaftReply(
            request(kind, asked),
            held.from().name(),
            answer.getTerm(),
            answer.getGranted() || answer.getSuccess());
    if (kind.isElection()) {
      return NodeQuestion.aboutVote(state, reply, counted(asked.getTerm()));
    }
    return NodeQuestion.aboutEntries(state, reply, confirmed(receiver));
  }

  private UsageException refusal(String cause) {
    return new UsageException(
        "there is no question about " + held.id() + ": " + cause, "step delivers it");
  }

  private Stream<Event> ofReceiver() {
    return events
        .available()
        .map(LabEvent::event)
        .filter(event -> event.getNode().equals(held.to().name()));
  }

  /** The voters whose yes the receiver has reported as counted, and the receiver itself. */
  private Set<String> counted(long term) {
    return Stream.concat(
            Stream.of(held.to().name()),
            ofReceiver()
                .map(Event::getRuleApplied)
                .filter(decision ->
                    decision.getReply()
                        && decision.getAccepted()
                        && decision.getTerm() == term
                        && decision.getKind().equals(held.message().getKind()))
                .map(RuleApplied::getPeer))
        .collect(Collectors.toSet());
  }

  private static Map<String, Long> confirmed(NodeView leader) {
    Map<String, Long> matches = new HashMap<>();
    Maps.filterKeys(leader.replicators(), leader.voters()::contains)
        .forEach((peer, progress) -> matches.put(peer.name(), progress.match()));
    return matches;
  }

  private RaftRequest request(RequestKind kind, RpcDetail detail) {
    LogPosition position =
        switch (kind) {
          case VOTE, PRE_VOTE -> new LogPosition(detail.getLastIndex(), detail.getPreviousTerm());
          case SNAPSHOT ->
              new LogPosition(
                  detail.getLastIndex(),
                  LogTerms.termAt(detail.getTermsList(), detail.getLastIndex()));
          default -> new LogPosition(detail.getPreviousIndex(), detail.getPreviousTerm());
        };
    List<Long> terms =
        LongStream.rangeClosed(1, detail.getEntries())
            .mapToObj(n -> LogTerms.termAt(detail.getTermsList(), position.index() + n))
            .toList();
    return new RaftRequest(kind, held.message().getFrom(), detail.getTerm(), position, terms);
  }

  private static PeerState state(NodeView node) {
    PeerRole role =
        node.leads()
            ? PeerRole.LEADER
            : node.role() == Role.CANDIDATE ? PeerRole.CANDIDATE : PeerRole.FOLLOWER;
    TermLog log =
        new TermLog(
            new LogPosition(
                node.snapshotIndex(), LogTerms.termAt(node.terms(), node.snapshotIndex())),
            node.terms().stream()
                .map(run -> new LogPosition(run.getFirst(), run.getTerm()))
                .toList(),
            node.lastIndex());
    return new PeerState(
        node.id().name(),
        role,
        node.term(),
        node.votedFor().map(NodeId::name).orElse(""),
        node.leader().map(NodeId::name).orElse(""),
        log,
        node.commitIndex(),
        NodeId.names(node.voters()));
  }
}
