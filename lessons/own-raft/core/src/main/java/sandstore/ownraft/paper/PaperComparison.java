// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.paper;

import java.util.List;
import java.util.Optional;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.Transition;
import sandstore.rules.PeerState;
import sandstore.rules.RaftDecision;
import sandstore.rules.RaftRequest;
import sandstore.rules.RaftRule;
import sandstore.rules.RequestKind;
import sandstore.rules.TermLog;

/** Finds where a step of a program differs from the paper. */
public final class PaperComparison {
  private PaperComparison() {}

  /** What the step does differently, in the topics up to this one. Causes come before effects. */
  public static List<PaperDifference> differences(
      ObservedStep observed, PaperRule.Topic lastTopic) {
    Transition step = observed.transition();
    var found = new StepDifferences(step.node(), lastTopic);
    if (step.input().reachesProgram()) {
      new TermComparison(observed, step, found).compare();
      if (!observed.receivesPreVote()) {
        new ReceiverComparison(step, found).compare();
      }
      new IndexComparison(observed, step, found).compare();
      new MessageComparison(observed, step, found).compare();
      if (found.list().isEmpty()) {
        new ProofComparison(observed, step, found).compare();
      }
    }
    return found.list();
  }

  /**
   * What the step leaves undone, in the topics up to this one. Correct programs omit things, too.
   */
  public static List<PaperDifference> omissions(ObservedStep observed, PaperRule.Topic lastTopic) {
    var found = new StepDifferences(observed.transition().node(), lastTopic);
    new OmissionComparison(observed, observed.transition(), found).compare();
    return found.list();
  }

  /**
   * The paper's decision about the request of this step, if the node replied and acted like that.
   */
  public static Optional<RaftDecision> followedDecision(Transition step) {
    return decision(step)
        .filter(decision ->
            step.reply().filter(reply -> reply.accepted() == decision.accepted()).isPresent()
                && differences(new ObservedStep(1, step, null, null), PaperRule.Topic.COMMITS)
                    .stream()
                    .noneMatch(difference -> difference.rule().isWarning()));
  }

  /** What the paper does with the request of this step; empty for other inputs. */
  static Optional<RaftDecision> decision(Transition step) {
    HostedNode node = step.before();
    return Optional.ofNullable(step.input().message())
        .filter(message -> !message.type().isReply())
        .map(message ->
            new RaftRequest(
                    message.type() == ProgramMessage.Type.VOTE
                        ? RequestKind.VOTE
                        : message.entries().isEmpty() ? RequestKind.HEARTBEAT : RequestKind.APPEND,
                    message.from(),
                    message.term(),
                    message.position(),
                    terms(message.entries()))
                .decisionOf(
                    new PeerState(
                        node.name(),
                        node.role(),
                        node.term(),
                        node.state().votedFor(),
                        "",
                        TermLog.of(terms(node.log())),
                        node.committed(),
                        node.nodes())))
        .filter(decision -> decision.rule() != RaftRule.REPEATED_VOTE);
  }

  private static List<Long> terms(List<ProgramEntry> entries) {
    return entries.stream().map(ProgramEntry::term).toList();
  }
}
