// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.Transition;
import sandstore.ownraft.paper.PaperComparison;
import sandstore.ownraft.paper.PaperDifference;
import sandstore.ownraft.paper.PaperRule;
import sandstore.ownraft.search.FailedRun;
import sandstore.ownraft.search.RaftMove;
import sandstore.ownraft.search.RaftStage;
import sandstore.ownraft.search.Simulation;

/**
 * A step that may have caused a failure.
 *
 * @param step from 1
 */
public record FailureCause(int step, PaperDifference difference) {
  private static final int MAX_CAUSES = 3;

  /** A cluster without progress repeats itself, so its last steps show what it never does. */
  private static final int LAST_STEPS = 40;

  /** The first step for each rule, with the most likely cause first. */
  public static List<FailureCause> of(FailedRun failure) {
    boolean unsafe = !failure.lacksProgress() && !failure.crashed();
    // The code for logs already runs in the first stage, if the program has any.
    RaftStage stage =
        !unsafe && failure.stage() == RaftStage.ELECTION ? RaftStage.REPLICATION : failure.stage();
    List<FailureCause> all = new ArrayList<>();
    for (Simulation.Played step : failure.steps()) {
      step.differences(stage).stream()
          .filter(difference -> !unsafe || difference.rule().severity() != PaperRule.Severity.SLOW)
          .forEach(difference -> all.add(new FailureCause(step.number(), difference)));
    }
    if (failure.lacksProgress()) {
      all.addAll(lastingOmissions(failure, stage));
    }
    // The first stage needs no reply to a heartbeat.
    all.removeIf(cause ->
        failure.stage() == RaftStage.ELECTION && cause.difference.rule() == PaperRule.NO_REPLY);
    Set<PaperRule> rules = EnumSet.noneOf(PaperRule.class);
    return all.stream()
        .sorted(Comparator.comparing(cause -> cause.isUnlikely(failure, unsafe)))
        .filter(cause -> rules.add(cause.difference.rule()))
        .limit(MAX_CAUSES)
        .toList();
  }

  /** Whether the step is also part of a correct design, or cannot cause this kind of failure. */
  private boolean isUnlikely(FailedRun failure, boolean unsafe) {
    Transition transition = failure.steps().get(step - 1).transition();
    return switch (difference.rule()) {
      // A leader may step down if it has heard no majority (thesis 6.2).
      case STEPPED_DOWN -> transition.input().message() == null;
      // A node may ignore candidates while it has a leader (thesis 4.2.3).
      case IGNORED_TERM ->
          transition.received(ProgramMessage.Type.VOTE).isPresent()
              && transition.vote().isEmpty()
              && !transition.before().leader().isEmpty()
              && transition.after().equals(transition.before());
      // These only refuse or delay work, which loses no data.
      case KEPT_VOTE,
          UNGRANTED_VOTE,
          MISSED_WIN,
          REFUSED_VOTE,
          SKIPPED_PEER,
          REFUSED_MATCH,
          LOWERED_MATCH,
          LATE_FOLLOWER_COMMIT,
          LOWERED_COMMIT ->
          unsafe;
      default -> false;
    };
  }

  /** The omissions after the end of the faults that the last heartbeat interval still has. */
  private static List<FailureCause> lastingOmissions(FailedRun failure, RaftStage stage) {
    List<Simulation.Played> steps = failure.steps();
    int lastInterval = steps.size() - LAST_STEPS;
    List<FailureCause> all = new ArrayList<>();
    for (Simulation.Played step : steps.subList(failure.chosenSteps(), steps.size())) {
      if (step.move().kind() == RaftMove.Kind.TIMEOUT) {
        lastInterval = steps.size() - LAST_STEPS; // the nodes take turns in elections
      } else if (step.delivered() == null) {
        lastInterval = Math.max(lastInterval, step.number());
      }
      PaperComparison.omissions(step.observed(), stage.topic())
          .forEach(omission -> all.add(new FailureCause(step.number(), omission)));
    }
    Set<String> lasting = new HashSet<>();
    for (FailureCause cause : all) {
      if (cause.step >= lastInterval) {
        lasting.add(cause.difference.toString());
      }
    }
    return all.stream()
        .filter(cause -> lasting.contains(cause.difference.toString()))
        .sorted(Comparator.comparing(cause -> cause.difference.rule()))
        .toList();
  }

  /** This step, and the one that sent its reply if the mistake can also be there. */
  public List<Integer> citedSteps() {
    return difference.replyStep() == 0 ? List.of(step) : List.of(difference.replyStep(), step);
  }

  /** Such as {@code at step 6, node2 voted although ...}. */
  @Override
  public String toString() {
    if (difference.rule() == PaperRule.USELESS_REFUSAL) {
      return "at step " + difference.replyStep() + ", " + difference + "; see also step " + step;
    }
    return "at step "
        + step
        + ", "
        + difference
        + (difference.replyStep() == 0 ? "" : "; the reply is from step " + difference.replyStep());
  }
}
