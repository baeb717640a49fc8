// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.step;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sandstore.lab.eventtext.Decisions;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.lab.view.NodeView;
import sandstore.proto.Event;
import sandstore.proto.Role;
import sandstore.proto.RpcHeld;
import sandstore.wire.NodeId;
import sandstore.wire.rpc.RpcKinds;

/**
 * What the lab has observed since a step began.
 *
 * @param events oldest first
 * @param view after these events
 */
public record StepEffects(List<Event> events, ClusterView view) {
  /** A node may not finish a longer chunk before the next node of the chain receives it. */
  private static final long BUFFERED_BYTES = 1 << 20;

  /** Whether the event shows a change. Heartbeats and the lab's own bookkeeping do not. */
  public static boolean isChange(Event event) {
    return event.hasRpcHeld() ? !event.getRpcHeld().getRoutine() : EffectClauses.isReported(event);
  }

  /** Whether any event shows a change. */
  public boolean hasChange() {
    return events.stream().anyMatch(StepEffects::isChange);
  }

  /**
   * Whether the receiver of this delivered message has done all that the protocol expects of it.
   */
  public boolean completes(Held delivered) {
    if (obstacle(delivered).isPresent()) {
      return true;
    }
    boolean explains =
        RpcKinds.RAFT.contains(delivered.message().getKind())
            && !delivered.message().getKind().equals("InstallSnapshot")
            && !view.admin().getOwnRaft()
            && failure(delivered).isEmpty();
    return (!explains || events.stream().anyMatch(event -> Decisions.isAbout(event, delivered)))
        && (delivered.message().getReply() ? handledReply(delivered) : handledRequest(delivered))
        && hasFollowedUp(delivered.to());
  }

  private boolean handledRequest(Held request) {
    NodeId node = request.to();
    if (replyTo(request).isPresent() || callEnded(request)) {
      return true;
    }
    return switch (request.message().getKind()) {
      case "WriteChunk" ->
          has(
                  node,
                  event ->
                      event.hasChunkStored()
                          || event.getChunkStarted().getLength() > BUFFERED_BYTES)
              && !sent(node).isEmpty();
      case "AppendEntries", "Replicate" -> false;
      case "Heartbeat" -> hasSlowLinks() && has(node, Event::hasRpcReceived);
      default -> !sent(node).isEmpty() || has(node, Event::hasEntriesAppended) || awaitsPeers(node);
    };
  }

  /** Whether the node has made a call that passes by itself, but needs time on its link. */
  boolean awaitsPeers(NodeId node) {
    return hasSlowLinks()
        && by(node).filter(Event::hasRpcSent).count()
            > by(node).filter(Event::hasRpcAnswered).count();
  }

  private boolean hasSlowLinks() {
    return !view.sites().isEmpty() || !view.faults().isEmpty();
  }

  private boolean handledReply(Held reply) {
    NodeId node = reply.to();
    boolean continues = !sent(node).isEmpty();
    if (!node.isNode()) {
      return continues
          || has(node, EffectClauses::endsOperation)
          || awaitsMore(reply)
          || view.clock().timers().stream()
              .anyMatch(timer ->
                  timer.getKind().equals("RETRY") && !new NodeId(timer.getNode()).isNode());
    }
    return switch (reply.message().getKind()) {
      case "WriteChunk", "ReadChunk", "Fetch", "GetFile", "ReadIndex" ->
          continues || has(node, Event::hasEntriesAppended) || awaitsMore(reply);
      default -> continues || callEnded(reply);
    };
  }

  /** A node sends messages and writes its log on other threads than the one that decides. */
  private boolean hasFollowedUp(NodeId id) {
    long last = view.node(id).map(NodeView::lastIndex).orElse(0L);
    List<Held> sent = sent(id);
    boolean asksOthers =
        has(
            id,
            event -> event.hasElectionStarted() || event.getRoleChanged().getRole() == Role.LEADER);
    return !(asksOthers && sent.isEmpty())
        && sent.stream()
            .map(held -> held.message().getDetail())
            .allMatch(detail -> detail.getEntries() == 0 || detail.getLastIndex() <= last);
  }

  private boolean callEnded(Held held) {
    long id = held.message().getId();
    return has(
        new NodeId(held.message().getFrom()),
        event -> event.getRpcAnswered().getId() == id || event.getRpcFailed().getId() == id);
  }

  /**
   * The successful reply to a client's lookup or plan. It changes no node, so it needs no step of
   * its own.
   */
  public Optional<Held> routineAnswer(Held request) {
    boolean onlyAsks =
        !request.message().getReply()
            && Set.of("Stat", "PlanUpload").contains(request.message().getKind());
    return replyTo(request)
        .filter(reply ->
            onlyAsks
                && failure(reply).isEmpty()
                && obstacle(reply).isEmpty()
                && view.heldMessages().rules().isEmpty())
        .flatMap(reply -> view.heldMessages().held(reply.id()));
  }

  /** Why the message has not reached its receiver. */
  Optional<String> obstacle(Held held) {
    RpcHeld message = held.message();
    if (view.hasNode(held.to(), node -> node.process() == NodeView.Process.PAUSED)) {
      return Optional.of(held.to() + " is paused");
    }
    if (view.hasNode(held.to(), node -> node.process() == NodeView.Process.EXITED)) {
      return Optional.of(held.to() + " is down");
    }
    if (view.blocks(held.from(), held.to())) {
      return Optional.of("the link is cut");
    }
    return events.stream()
        .map(Event::getRpcDropped)
        .filter(drop ->
            drop.getId() == message.getId()
                && drop.getFrom().equals(message.getFrom())
                && drop.getReply() == message.getReply())
        .findFirst()
        .map(drop -> "the link loses it");
  }

  /** The error with which the call of this message was answered; empty if there is none. */
  String failure(Held held) {
    return (held.message().getReply() ? Optional.of(held) : replyTo(held))
        .map(reply -> reply.message().getDetail().getFailure())
        .orElse("");
  }

  Optional<Held> replyTo(Held request) {
    return sent(request.to()).stream()
        .filter(held ->
            held.message().getReply()
                && held.message().getId() == request.message().getId()
                && held.to().equals(request.from()))
        .findFirst();
  }

  /** The messages that a process has sent during the step. */
  List<Held> sent(NodeId process) {
    return by(process)
        .filter(event -> event.hasRpcHeld() && isChange(event))
        .map(event -> new Held(0, process, event.getRpcHeld()))
        .toList();
  }

  Stream<Event> by(NodeId process) {
    return events.stream().filter(event -> event.getNode().equals(process.name()));
  }

  boolean has(NodeId process, Predicate<Event> test) {
    return by(process).anyMatch(test);
  }

  /** Whether the caller may have another open call, also further down a chain. */
  private boolean awaitsMore(Held reply) {
    return view.heldMessages().held().stream()
        .map(Held::message)
        .anyMatch(other ->
            other.getFrom().equals(reply.to().name())
                || (!reply.to().isNode() && other.getKind().equals(reply.message().getKind())));
  }
}
