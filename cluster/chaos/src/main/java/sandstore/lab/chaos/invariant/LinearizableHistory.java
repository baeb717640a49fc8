package sandstore.lab.chaos.invariant;

import com.google.auto.service.AutoService;
import sandstore.lab.chaos.workload.ClientObservation;
import sandstore.lab.history.History;
import sandstore.lab.history.HistoryValue;
import sandstore.lab.linearizability.CheckResult;
import sandstore.lab.linearizability.Checker;
import sandstore.lab.linearizability.Verdict;

/** I1: a single copy that runs one operation at a time could have given all answers. */
@AutoService(Invariant.class)
public final class LinearizableHistory extends Invariant {
  private static final int MAX_LIVE_OPERATIONS = 6_000;
  private static final int TICKS_PER_CHECK = 5;

  private int ticks;
  private boolean broken;

  public LinearizableHistory() {
    super("I1", "each path is linearizable", Scope.ALL);
  }

  @Override
  void onObservation(ClientObservation observation, InvariantFindings findings) {
    if (observation instanceof ClientObservation.Differs differs) {
      findings.broken(differs.detail());
    } else if (observation instanceof ClientObservation.NotCompared open) {
      findings.unknown(open.detail());
    }
  }

  @Override
  void tick(InvariantContext context, InvariantFindings findings) throws InterruptedException {
    if (++ticks % TICKS_PER_CHECK == 0 && !broken) {
      History history = context.cluster().history();
      if (history.operations().size() <= MAX_LIVE_OPERATIONS) {
        judge(context, history, findings, false);
      }
    }
  }

  @Override
  void finalCheck(InvariantContext context, InvariantFindings findings)
      throws InterruptedException {
    judge(context, context.cluster().history(), findings, true);
  }

  private void judge(
      InvariantContext context, History history, InvariantFindings findings, boolean last)
      throws InterruptedException {
    CheckResult judged =
        Checker.withDefaultMemory()
            .check(history, HistoryValue.NIL, context.cluster().fresh(), (done, of) -> {});
    if (judged.verdict() == Verdict.NOT_LINEARIZABLE) {
      broken = true;
      findings.broken(
          "no order explains the answers for "
              + String.join(", ", judged.wrongKeys().stream().limit(4).toList())
              + (judged.wrongKeys().size() > 4 ? " .." : "")
              + "; check shows it");
    } else if (last && judged.verdict() == Verdict.UNKNOWN) {
      findings.unknown(String.join("; ", judged.unknown()));
    }
  }
}
