// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.network;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.CommandContext;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.Decisions;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.reply.Style;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.lab.view.NodeView;
import sandstore.proto.Event;
import sandstore.proto.RpcHeld;
import sandstore.rules.RaftRule;
import sandstore.wire.LinkEffects;
import sandstore.wire.NodeId;
import sandstore.wire.rpc.RpcKinds;

/** Delivers held messages for one command, and collects what each receiver has decided. */
final class Delivery {
  private static final Duration DECISION_TIMEOUT = Duration.ofSeconds(3);

  /** The last event that an earlier delivery has searched for step-downs. */
  private static final class Shown {
    final AtomicLong order = new AtomicLong();
  }

  private final CommandContext context;
  private final Cluster cluster;
  private final List<String> text = new ArrayList<>();
  private final List<HeldMessageFields> messages = new ArrayList<>();

  Delivery(CommandContext context) {
    this.context = context;
    this.cluster = context.cluster();
  }

  int count() {
    return messages.size();
  }

  /** Delivers these messages together, and waits for the decisions. */
  void deliver(List<Held> held) throws InterruptedException {
    long before = cluster.events().last();
    // Heartbeats and timers are not held, so a leader can step down between two deliveries.
    AtomicLong shown = cluster.resource(Shown.class, owner -> new Shown()).order;
    shown.compareAndSet(0, held.get(0).order());
    List<LabEvent> meanwhile =
        Decisions.after(cluster.events(), shown.get()).stream()
            .filter(at -> cluster.view().hasNode(new NodeId(at.event().getNode()), NodeView::alive))
            .toList();
    stepDowns(meanwhile, shown).forEach(line -> text.add(Style.WARN.of("meanwhile") + " " + line));
    List<Held> delivered = cluster.heldMessages().deliver(held);
    delivered.forEach(message -> context.changed("deliver", message.id()));
    // After a timeout, the text says that the decision is missing.
    var unused = cluster.await(view -> isComplete(delivered, before, view), DECISION_TIMEOUT);
    List<LabEvent> decisions = Decisions.after(cluster.events(), before);
    Map<Held, LabEvent> found = match(delivered, decisions);
    for (Held message : delivered) {
      describe(message, found.get(message));
      Optional.ofNullable(found.get(replyTo(message)))
          .filter(at -> !message.message().getReply() && isNews(at.event()))
          .ifPresent(at -> text.add("  " + EventSentence.of(at.event())));
    }
    stepDowns(decisions, shown).stream()
        .map(line -> "  " + line)
        .filter(line -> !text.contains(line))
        .forEach(text::add);
    shown.accumulateAndGet(before, Math::max);
  }

  private static List<String> stepDowns(List<LabEvent> decisions, AtomicLong shown) {
    List<String> lines = new ArrayList<>();
    for (LabEvent at : decisions) {
      if (at.event().getRuleApplied().getStepsDown() && at.order() > shown.get()) {
        shown.set(at.order());
        lines.add(EventSentence.of(at.event()));
      }
    }
    return lines;
  }

  /** Each decision belongs to one message. */
  private static Map<Held, LabEvent> match(List<Held> delivered, List<LabEvent> decisions) {
    Map<Held, LabEvent> found = new HashMap<>();
    for (LabEvent at : decisions) {
      Stream.concat(delivered.stream(), delivered.stream().map(Delivery::replyTo))
          .filter(message -> Decisions.isAbout(at.event(), message) && !found.containsKey(message))
          .findFirst()
          .ifPresent(message -> found.put(message, at));
    }
    return found;
  }

  /**
   * Whether each receiver has decided, and each sender has handled the reply, unless something
   * stops the message.
   */
  private boolean isComplete(List<Held> delivered, long before, ClusterView view) {
    Map<Held, LabEvent> found = match(delivered, Decisions.after(cluster.events(), before));
    return delivered.stream()
        .filter(message -> isExplained(message, view) && obstacle(message, view).isEmpty())
        .allMatch(message ->
            found.containsKey(message)
                && (found.containsKey(replyTo(message)) || !expectsReply(message, view)));
  }

  /** The sender of a copy does not wait for its reply, and a primary reports no decision on one. */
  private static boolean expectsReply(Held request, ClusterView view) {
    return request.message().getCopyOf() == 0
        && RpcKinds.RAFT.contains(request.message().getKind())
        && obstacle(replyTo(request), view).isEmpty()
        && view.heldMessages().held().stream()
            .noneMatch(held ->
                held.holder().equals(request.to())
                    && held.message().getReply()
                    && held.message().getId() == request.message().getId());
  }

  private static Held replyTo(Held request) {
    return new Held(
        request.order(), request.holder(), request.message().toBuilder().setReply(true).build());
  }

  /** Whether the sender's reaction says more than the receiver's decision. */
  private static boolean isNews(Event reaction) {
    return !reaction.getRuleApplied().getRule().isEmpty()
        && Stream.of(RaftRule.PROBE, RaftRule.RETRY_EARLIER, RaftRule.ALL_COMMITTED)
            .noneMatch(rule -> Decisions.applies(reaction, rule));
  }

  /** Nodes explain each message of Raft, and each request of an old primary. */
  private static boolean isExplained(Held held, ClusterView view) {
    RpcHeld message = held.message();
    return RpcKinds.RAFT.contains(message.getKind())
        || (message.getKind().equals("Replicate")
            && !message.getReply()
            && view.hasNode(held.to(), node -> node.term() > message.getDetail().getTerm()));
  }

  private static Optional<String> obstacle(Held held, ClusterView view) {
    if (!view.hasNode(held.to(), NodeView::alive)) {
      return Optional.of(held.to() + " is not running");
    }
    return view.rule(held.from(), held.to())
        .filter(LinkEffects::blocks)
        .map(rule -> "the link to " + held.to() + " drops the message");
  }

  private void describe(Held held, @Nullable LabEvent decision) {
    String reason =
        decision != null
            ? EventSentence.of(decision.event())
            : isExplained(held, cluster.view())
                ? "no decision: "
                    + obstacle(held, cluster.view()).orElse(held.to() + " has reported none so far")
                : "";
    text.add("delivered " + HeldMessageNames.line(held));
    if (!reason.isEmpty()) {
      text.add("  " + reason);
    }
    String rule = decision == null ? "" : decision.event().getRuleApplied().getRule();
    messages.add(HeldMessageFields.decided(held, rule, reason));
  }

  /** Replies with the delivered messages and the decisions. */
  void reply(String verb) {
    HeldMessageNames.reply(context, verb, messages, text);
  }
}
