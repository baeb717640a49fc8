// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part.example;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Reads the replica that was quickest of late, and hedges if it takes far longer than usual (Dean
 * and Barroso, 2013). A replica without a time counts as quick, so each one is tried.
 */
public final class QuickestReplicaRule implements PartRule {
  private static final double MIN_HEDGE_MS = 10;

  @Override
  public PartJson decide(PartJson question) {
    List<PartJson> replicas = question.list("replicas", PartJson.class);
    replicas.sort(Comparator.comparingDouble(QuickestReplicaRule::median));
    double usual = median(replicas.get(0));
    return new PartJson()
        .with("nodes", replicas.stream().map(replica -> replica.text("name")).toList())
        .with("hedge_after_ms", Math.max(MIN_HEDGE_MS, 3 * usual))
        .with("reason", "it usually takes " + Math.round(usual) + " ms");
  }

  private static double median(PartJson replica) {
    List<Double> times = replica.list("recent_ms", Double.class);
    Collections.sort(times);
    return times.isEmpty() ? 0 : times.get(times.size() / 2);
  }
}
