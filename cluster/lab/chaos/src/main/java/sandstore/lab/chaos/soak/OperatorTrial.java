// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.soak;

import java.io.IOException;
import java.util.Optional;
import sandstore.lab.Lab;
import sandstore.lab.TrialFolder;
import sandstore.lab.chaos.operator.LabTarget;
import sandstore.lab.chaos.operator.OperatorPlan;
import sandstore.lab.chaos.operator.OperatorPlanner;
import sandstore.lab.chaos.operator.OperatorRun;
import sandstore.lab.chaos.operator.OperatorViolationException;
import sandstore.lab.output.OutputFile;

/**
 * The operator's part of a trial: one seed of the operator model, on a cluster of its own.
 *
 * @param folder gets the steps as a lab script, if they break a rule
 */
public record OperatorTrial(Lab lab, long seed, SoakFolder folder) {
  /** The id of a broken rule in a result. */
  public static final String ID = "operator";

  private static final int EVERY = 4;
  private static final int STEPS = 16;

  /** Whether a trial with this seed has such a part. */
  static boolean isPartOf(long seed) {
    return Math.floorMod(seed, EVERY) == EVERY - 1;
  }

  /**
   * What the oracle has found.
   *
   * @param judged the steps that it could compare with the state before them
   * @param seconds the duration of this part
   */
  public record Finding(int judged, double seconds, Optional<String> violation) {}

  /**
   * Runs the steps. The lab must have no cluster, running or stored. It has none afterwards.
   *
   * @throws sandstore.wire.StoreException if the cluster did not come up
   */
  public Finding run() throws InterruptedException, IOException {
    long startNanos = System.nanoTime();
    OperatorPlan plan = OperatorPlanner.plan(seed, STEPS);
    try (TrialFolder scratch = TrialFolder.create(lab.settings(), ID)) {
      OperatorRun run = new OperatorRun(plan, new LabTarget(lab, plan, scratch.path()));
      try {
        run.run();
        return new Finding(run.judged(), secondsSince(startNanos), Optional.empty());
      } catch (OperatorViolationException e) {
        OutputFile script = folder.operatorScript(seed);
        script.write(plan.script());
        return new Finding(
            run.judged(),
            secondsSince(startNanos),
            Optional.of(
                e.getMessage()
                    + "; in the folder of the soak, lab -k "
                    + script.path().getFileName()
                    + " repeats the steps"));
      }
    } finally {
      SoakTrial.removeCluster(lab);
    }
  }

  private static double secondsSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e9;
  }
}
