// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.operator;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import java.util.Optional;
import java.util.TreeMap;
import sandstore.lab.chaos.operator.OperatorStep.Kind;

/** Runs a plan on a target, and lets the oracle judge each step. An instance runs once. */
public final class OperatorRun {
  private final OperatorPlan plan;
  private final OperatorTarget target;
  private final SafetyOracle oracle;
  private final Multiset<Kind> done = EnumMultiset.create(Kind.class);
  private Optional<ReplicaCensus> last = Optional.empty();
  private int judged;

  public OperatorRun(OperatorPlan plan, OperatorTarget target) {
    this.plan = plan;
    this.target = target;
    this.oracle = new SafetyOracle(plan);
  }

  /**
   * Runs all steps. Then it ends all faults, and waits for repair.
   *
   * @throws OperatorViolationException at the first violation
   */
  public void run() throws InterruptedException {
    last = target.census();
    for (OperatorStep step : plan.steps()) {
      play(step);
    }
    play(new OperatorStep(Kind.RESTART, ""));
    for (var member : last.map(ReplicaCensus::members).orElse(new TreeMap<>()).entrySet()) {
      if (!member.getValue().stays()) {
        play(new OperatorStep(Kind.END_DRAIN, member.getKey()));
      }
    }
    play(new OperatorStep(Kind.SCRUB, ""));
    play(new OperatorStep(Kind.WAIT, ""));
    last.filter(end ->
            end.promise().isPresent()
                && end.members().values().stream().allMatch(ReplicaCensus.Member::alive))
        .ifPresent(oracle::judgeEnd);
  }

  private void play(OperatorStep step) throws InterruptedException {
    OperatorTarget.Result result = target.apply(step);
    done.add(step.kind(), result == OperatorTarget.Result.DONE ? 1 : 0);
    oracle.follow(step, result);
    Optional<ReplicaCensus> changed = target.census();
    if (last.isPresent() && changed.isPresent()) {
      oracle.judgeStep(last.get(), step, result, changed.get());
      judged++;
    }
    boolean toTheEnd = step.kind() == Kind.WAIT || step.kind() == Kind.REBALANCE;
    target.advance(toTheEnd);
    last = target.census();
    if (changed.isPresent() && last.isPresent()) {
      oracle.judgeChange(changed.get(), last.get());
    }
    last.ifPresent(oracle::judgeScreens);
    last.filter(now -> toTheEnd && now.promise().isPresent()).ifPresent(oracle::judgeRepaired);
  }

  /** How often each kind of step was carried out, and not refused. */
  public Multiset<Kind> done() {
    return done;
  }

  /** How many steps the oracle could compare with the state before them. */
  public int judged() {
    return judged;
  }
}
