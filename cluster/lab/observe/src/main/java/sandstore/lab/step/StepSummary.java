// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.step;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import sandstore.lab.eventtext.ClockSentences;
import sandstore.lab.eventtext.Decisions;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.reply.Style;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.proto.Event;
import sandstore.proto.Role;
import sandstore.proto.RpcDetail;
import sandstore.proto.RpcHeld;
import sandstore.wire.NodeId;
import sandstore.wire.rpc.RpcKinds;
import sandstore.wire.text.English;

/**
 * Says in one sentence, without a full stop, what a step did and why. Each clause comes from an
 * event. For a message of Raft, the sentence is the reason that the receiver has reported.
 */
public final class StepSummary {
  private static final Pattern CITATION =
      Pattern.compile(" \\([^()]*(Raft|thesis) [0-9][^()]*\\)$");

  private StepSummary() {}

  /** The sentence for a delivered message. */
  public static String ofDelivery(Held held, StepEffects effects) {
    String receiver = EffectClauses.name(held.to());
    String message = described(held);
    return Style.sanitize(
        effects
            .obstacle(held)
            .map(why -> receiver + " does not get " + message + ", because " + why)
            .or(() -> decision(held, effects))
            .orElseGet(() -> receiver + " gets " + message + reaction(held, effects)));
  }

  /**
   * The same for a learner. It says what an accepted entry changes instead of why it is accepted,
   * and cites no paper.
   *
   * @param shown the effects without bookkeeping
   * @param all with it
   */
  public static String briefly(Held held, StepEffects shown, StepEffects all) {
    String gets = EffectClauses.name(held.to()) + " gets " + described(held);
    if (all.obstacle(held).isEmpty()
        && !shown.has(held.to(), StepEffects::isChange)
        && all.has(held.to(), StepEffects::isChange)
        && decision(held, all).isEmpty()) {
      return Style.sanitize(gets + ", and does some bookkeeping");
    }
    boolean accepted =
        !held.message().getReply()
            && RpcKinds.carriesEntries(held.message().getKind())
            && shown.has(held.to(), StepEffects::isChange)
            && !shown.has(held.to(), Decisions::isTurningPoint);
    return accepted
        ? Style.sanitize(gets + reaction(held, shown))
        : CITATION.matcher(ofDelivery(held, shown)).replaceFirst("");
  }

  /** The sentence for a request whose {@link StepEffects#routineAnswer} was delivered too. */
  public static String ofRoundTrip(Held request, StepEffects effects) {
    List<String> clauses = EffectClauses.of(effects, request.from(), Optional.empty());
    return Style.sanitize(
        request.to()
            + " answers "
            + described(request)
            + (clauses.isEmpty()
                ? ""
                : ", so " + EffectClauses.name(request.from()) + " " + English.and(clauses)));
  }

  private static String described(Held held) {
    return MessagePhrases.received(held.message(), EffectClauses.name(held.from()));
  }

  /** Only the reason of a learner's Raft names the reply that caused it. */
  private static Optional<String> decision(Held held, StepEffects effects) {
    return effects.events().stream()
        .filter(
            event -> Decisions.isAbout(event, held) && !event.getRuleApplied().getRule().isEmpty())
        // What an accepted heartbeat changes says more than why it is accepted.
        .filter(event ->
            !held.message().getKind().equals("Heartbeat") || !event.getRuleApplied().getAccepted())
        .findFirst()
        .map(EventSentence::of)
        .map(reason ->
            held.message().getReply() && !effects.view().admin().getOwnRaft()
                ? "on the reply of " + held.from() + ", " + reason
                : reason);
  }

  private static String reaction(Held held, StepEffects effects) {
    boolean isReply = held.message().getReply();
    Optional<Held> reply = isReply ? Optional.empty() : effects.replyTo(held);
    String failure = effects.failure(held).isEmpty() ? "" : " (" + effects.failure(held) + ")";
    List<String> clauses = new ArrayList<>(EffectClauses.of(effects, held.to(), reply));
    if (held.message().getKind().equals("CommitFile")
        && !isReply
        && effects.has(held.to(), Event::hasEntriesAppended)
        && effects.has(held.to(), event -> event.getRpcAnswered().getKind().equals("StatChunks"))) {
      clauses.add(0, "verifies the copies");
    }
    reply.ifPresent(answer -> clauses.add(MessagePhrases.answering(answer.message()) + failure));
    String error = isReply ? failure : "";
    if (!clauses.isEmpty()) {
      return error + ", so it " + English.and(clauses);
    }
    if (effects.awaitsPeers(held.to())) {
      return error + ", and must hear from other nodes first";
    }
    if (!effects.completes(held)) {
      return error + ", and has not reacted so far";
    }
    return error
        + (held.to().isNode()
            ? ", which changes nothing yet"
            : error.isEmpty() ? ", and waits for more answers" : ", and will try again");
  }

  /**
   * The sentence for a step in which time passed until something changed.
   *
   * @param nanos the cluster time that has passed
   * @param fired the timers that became due in that time, earliest first
   */
  public static String ofTime(long nanos, List<NextSteps.Timer> fired, StepEffects effects) {
    List<String> parts =
        effects.events().stream()
            .filter(StepEffects::isChange)
            .map(event -> new NodeId(event.getNode()))
            .distinct()
            .limit(2)
            .map(process -> timedAction(process, fired, effects))
            .toList();
    return Style.sanitize(
        (nanos > 0 ? "after " + ClockSentences.duration(nanos) + ", " : "")
            + String.join("; ", parts));
  }

  private static String timedAction(
      NodeId process, List<NextSteps.Timer> fired, StepEffects effects) {
    return effects
        .by(process)
        .filter(event -> event.getRuleApplied().getStepsDown())
        .findFirst()
        .map(EventSentence::of)
        .orElseGet(() ->
            EffectClauses.name(process)
                + " "
                + English.and(EffectClauses.of(effects, process, Optional.empty()))
                + cause(process, fired, effects));
  }

  private static String cause(NodeId process, List<NextSteps.Timer> fired, StepEffects effects) {
    Predicate<String> expired =
        kind ->
            fired.stream()
                .anyMatch(timer -> timer.node().equals(process) && timer.kind().equals(kind));
    if (effects.has(
        process,
        event ->
            event.hasPreVoteStarted()
                || (event.hasElectionStarted() && !event.getElectionStarted().getForced()))) {
      return expired.test("vote")
          ? ", because its election had no winner in time"
          : ", because it has heard no leader within its election timeout";
    }
    if (effects.has(process, event -> event.getRoleChanged().getRole() == Role.PRIMARY)) {
      return ", because it has heard no primary within its timeout";
    }
    if (effects.has(process, event -> event.hasPeerSuspected() || event.hasPeerDead())) {
      return ", because no heartbeat has arrived in time";
    }
    Optional<String> repair =
        effects
            .by(process)
            .filter(Event::hasRepairQueued)
            .map(event -> event.getRepairQueued().getReason().getCause())
            .findFirst();
    if (repair.isPresent()) {
      return ", because "
          + (repair.get().isEmpty() ? "a copy is missing or damaged" : repair.get());
    }
    if (effects.has(process, event -> event.getChunkRead().getHedged())) {
      return ", because the first replica has not answered within the usual time";
    }
    if (effects.has(process, EffectClauses::isBookkeeping)) {
      return ", to record how much of the log each node has";
    }
    Optional<RpcHeld> heartbeat =
        effects.sent(process).stream()
            .map(Held::message)
            .filter(message -> message.getKind().equals("Heartbeat") && !message.getReply())
            .findFirst();
    if (heartbeat.isPresent()) {
      RpcDetail detail = heartbeat.get().getDetail();
      return ", to announce its term "
          + detail.getTerm()
          + " and its commit index "
          + detail.getCommitted();
    }
    if (effects.has(process, Event::hasEntriesAppended)
        || (process.isNode() && effects.sent(process).isEmpty())) {
      return ""; // a timeout in the same step need not be the cause
    }
    return expired.test("request-timeout")
        ? ", because a request got no answer in time"
        : expired.test("retry") ? ", because its last attempt has failed" : "";
  }

  /** The sentence for a step in which this much cluster time passed without a change. */
  public static String ofSilence(long nanos, NextSteps next, ClusterView view) {
    String passed = "nothing has changed in " + ClockSentences.duration(nanos);
    if (!next.timers().isEmpty() && !next.timers().get(0).routine()) {
      return passed + "; next: " + next.timers().get(0).line();
    }
    if (view.operations().open() > 0) {
      return passed + ", and the client still waits";
    }
    return "nothing is left to happen"
        + (view.leader().isPresent()
            ? " but heartbeats and bookkeeping; write a file, or cause a fault"
            : ", and no node leads; \"why\" names the cause");
  }
}
