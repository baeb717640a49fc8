// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.statistics;

import java.util.Optional;

/**
 * Compares two variants by the sign test: they differ if nearly all pairs of measurements agree
 * which one is higher.
 *
 * @param pairs for each independent pair, the second measurement minus the first
 */
public record Difference(Samples pairs) {

  /** With fewer pairs, even complete agreement could be chance. */
  public static final int MIN_PAIRS = 6;

  /** Equal variants are called different in at most one of so many runs. */
  public static final int ODDS = 1 << (MIN_PAIRS - 1);

  /** What the pairs say about the second variant. */
  public enum Verdict {
    HIGHER,
    LOWER,
    /** Chance can explain the difference. That does not prove that there is none. */
    NOISE,
    /** There are too few pairs. */
    UNDECIDED
  }

  /** Where the true difference is; empty if there are too few pairs. */
  public Optional<Samples.Interval> interval() {
    return pairs.interval(ODDS);
  }

  /** The difference is real if its interval excludes zero. */
  public Verdict verdict() {
    return interval()
        .map(range ->
            range.low() > 0 ? Verdict.HIGHER : range.high() < 0 ? Verdict.LOWER : Verdict.NOISE)
        .orElse(Verdict.UNDECIDED);
  }
}
