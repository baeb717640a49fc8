// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A finished trial.
 *
 * @param variant its name
 * @param trial counts the trials of the variant, from 1
 * @param round the variants are compared within each round
 * @param started the time in UTC, as in ISO 8601
 * @param values by the name of the measure; durations are in milliseconds; none if the trial failed
 * @param settings those of its cluster
 * @param otherLoad the percentage of the machine's processor time that other programs used; absent
 *     if the system does not report it
 * @param failure the line that failed, and why; empty if none did
 */
public record TrialRecord(
    String variant,
    int trial,
    int round,
    long seed,
    String started,
    Map<String, Double> values,
    Map<String, String> settings,
    @Nullable Integer otherLoad,
    String failure) {
  /** Whether it has no values. */
  public boolean hasFailed() {
    return !failure.isEmpty();
  }
}
