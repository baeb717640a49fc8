// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part.example;

import java.util.List;

/**
 * The phi accrual detector (Hayashibara and others, 2004). It takes the silences of each peer for a
 * normal distribution. Phi is -log10 of the chance that a live peer is silent for so long, and a
 * fixed phi is a fixed number of deviations. So a steady peer is suspected soon, and an unsteady
 * one late.
 */
public final class PhiAccrualRule implements PartRule {
  private static final double DEVIATIONS_OF_PHI_8 = 5.61;
  private static final double MIN_DEVIATION_MS = 50;
  private static final double MAX_LIMIT_MS = 60_000;
  private static final int MIN_GAPS = 4;

  @Override
  public PartJson decide(PartJson question) {
    List<Double> gaps = question.list("gaps_ms", Double.class);
    if (gaps.size() < MIN_GAPS) {
      return new PartJson()
          .with("suspect_after_ms", 1000)
          .with("dead_after_ms", 3000)
          .with("reason", "too few heartbeats yet");
    }
    double mean = gaps.stream().mapToDouble(gap -> gap).average().orElseThrow();
    double variance =
        gaps.stream().mapToDouble(gap -> (gap - mean) * (gap - mean)).average().orElseThrow();
    double deviation = Math.max(MIN_DEVIATION_MS, Math.sqrt(variance));
    double limit = Math.min(MAX_LIMIT_MS, mean + DEVIATIONS_OF_PHI_8 * deviation);
    String reason =
        "phi 8, after gaps of " + Math.round(mean) + " +- " + Math.round(deviation) + " ms";
    return new PartJson()
        .with("suspect_after_ms", limit)
        .with("dead_after_ms", 3 * limit)
        .with("reason", reason);
  }
}
