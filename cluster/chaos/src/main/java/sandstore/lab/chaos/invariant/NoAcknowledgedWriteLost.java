package sandstore.lab.chaos.invariant;

import com.google.auto.service.AutoService;
import java.util.List;
import sandstore.lab.chaos.workload.ClientObservation;

/** I2: an acknowledged write stays until a later write replaces it. */
@AutoService(Invariant.class)
public final class NoAcknowledgedWriteLost extends Invariant {
  public NoAcknowledgedWriteLost() {
    super("I2", "no acknowledged write is lost", Scope.ALL);
  }

  @Override
  void onObservation(ClientObservation observation, InvariantFindings findings) {
    if (observation instanceof ClientObservation.Lost lost) {
      findings.broken(lost.path() + ": " + lost.detail());
    }
  }

  @Override
  void finalCheck(InvariantContext context, InvariantFindings findings) {
    List<LostWriteSearch.Lost> lost = LostWriteSearch.in(context.cluster().history().operations());
    if (!lost.isEmpty()) {
      String more = lost.size() > 1 ? ", and " + (lost.size() - 1) + " more" : "";
      findings.broken(lost.get(0).describe() + more);
    }
  }
}
