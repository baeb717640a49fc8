package sandstore.lab.chaos.invariant;

import com.google.auto.service.AutoService;
import sandstore.lab.chaos.workload.ClientObservation;

/** I4: the store answers a repeated request again, but does not apply it again. */
@AutoService(Invariant.class)
public final class AppliedAtMostOnce extends Invariant {
  public AppliedAtMostOnce() {
    super("I4", "a request takes effect at most once", Scope.ALL, Evidence.CLIENTS);
  }

  @Override
  void onObservation(ClientObservation observation, InvariantFindings findings) {
    if (observation instanceof ClientObservation.TwoAnswers two) {
      findings.broken(two.path() + ", asked for by " + two.client() + ": " + two.detail());
    }
  }
}
