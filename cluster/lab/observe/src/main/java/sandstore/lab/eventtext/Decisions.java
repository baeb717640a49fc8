// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.eventtext;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.proto.Event;
import sandstore.proto.RpcHeld;
import sandstore.proto.RuleApplied;
import sandstore.rules.RaftRule;
import sandstore.rules.RequestKind;

/** Finds the events in which nodes say why they handled a message as they did. Pure. */
public final class Decisions {
  private Decisions() {}

  /** Whether this rule made the decision. */
  public static boolean applies(Event event, RaftRule rule) {
    return event.hasRuleApplied() && event.getRuleApplied().getRule().equals(rule.id());
  }

  /** Whether the event explains a refused request, a truncation or a step-down. */
  public static boolean isTurningPoint(Event event) {
    RuleApplied decision = event.getRuleApplied();
    return !decision.getRule().isEmpty()
        && (decision.getStepsDown()
            || (!decision.getReply() && !decision.getAccepted())
            || applies(event, RaftRule.CONFLICTING_ENTRIES));
  }

  /** Whether the event explains the answer to a request of this kind. */
  public static boolean answers(Event event, RequestKind kind) {
    RuleApplied decision = event.getRuleApplied();
    return decision.getKind().equals(kind.rpc())
        && !decision.getReply()
        && !decision.getStepsDown()
        && !decision.getRule().isEmpty();
  }

  /**
   * Whether the event is the receiver's decision on this message. A reply has no id, so the event
   * must be later than its delivery.
   */
  public static boolean isAbout(Event event, Held held) {
    RuleApplied decision = event.getRuleApplied();
    RpcHeld message = held.message();
    return event.getNode().equals(held.to().name())
        && decision.getPeer().equals(held.from().name())
        && decision.getKind().equals(message.getKind())
        && decision.getReply() == message.getReply()
        && (message.getReply() || decision.getId() == message.getId());
  }

  /** The decisions after the event of this order, oldest first. */
  public static List<LabEvent> after(EventTimeline timeline, long order) {
    return timeline.after(order).filter(at -> at.event().hasRuleApplied()).toList();
  }

  /** The reasons of the voters, by term. */
  public static Map<Long, List<String>> ofVoters(EventTimeline timeline) {
    Map<Long, List<String>> reasons = new HashMap<>();
    timeline
        .available()
        .map(LabEvent::event)
        .filter(event -> answers(event, RequestKind.VOTE))
        .forEach(event ->
            reasons
                .computeIfAbsent(event.getRuleApplied().getTerm(), term -> new ArrayList<>())
                .add(EventSentence.of(event)));
    reasons.replaceAll((term, sentences) -> sentences.stream().distinct().sorted().toList());
    return reasons;
  }

  /**
   * The refusals among the latest answers to pre-votes, one for each voter and candidate, since the
   * last election began.
   */
  public static List<LabEvent> refusedPreVotes(Stream<LabEvent> events) {
    Map<String, LabEvent> latest = new TreeMap<>();
    events.forEachOrdered(at -> {
      if (at.event().hasElectionStarted()) {
        latest.clear();
      } else if (answers(at.event(), RequestKind.PRE_VOTE)) {
        latest.put(at.event().getRuleApplied().getPeer() + " " + at.event().getNode(), at);
      }
    });
    return latest.values().stream()
        .filter(at -> !at.event().getRuleApplied().getAccepted())
        .toList();
  }
}
