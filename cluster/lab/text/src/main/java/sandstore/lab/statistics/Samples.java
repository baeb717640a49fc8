// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.statistics;

import com.google.common.math.Quantiles;
import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * Measurements of one quantity.
 *
 * @param values sorted; NaN is left out
 */
public record Samples(List<Double> values) {

  /** An interval of {@link #interval()} misses the true median in at most one of so many runs. */
  private static final int ODDS = 20;

  /** From one value to another, both included. */
  public record Interval(double low, double high) {}

  /** Sorts the values. */
  public Samples {
    values = values.stream().filter(value -> !value.isNaN()).sorted().toList();
  }

  /** One value of each item. */
  public static <T> Samples of(Collection<T> items, ToDoubleFunction<T> value) {
    return new Samples(items.stream().map(value::applyAsDouble).toList());
  }

  /** Whether there is no sample. */
  public boolean isEmpty() {
    return values.isEmpty();
  }

  /** The middle sample, or the mean of the two in the middle; NaN if there are none. */
  public double median() {
    return isEmpty() ? Double.NaN : Quantiles.median().compute(values);
  }

  /** The nearest-rank quantile, from 0 to 1: always one of the samples. NaN if there are none. */
  public double quantile(double part) {
    return isEmpty()
        ? Double.NaN
        : values.get(Math.max(0, (int) Math.ceil(part * values.size()) - 1));
  }

  /** The 95 % confidence interval of the median; empty for fewer than six samples. */
  public Optional<Interval> interval() {
    return interval(ODDS);
  }

  /**
   * The narrowest pair of samples that misses the true median in at most one of so many runs. Each
   * sample is below that median with the chance of one half, so the number below it is binomial.
   */
  public Optional<Interval> interval(int odds) {
    int count = values.size();
    BigInteger allowed = BigInteger.ONE.shiftLeft(count).divide(BigInteger.valueOf(2L * odds));
    BigInteger ways = BigInteger.ONE;
    BigInteger below = ways;
    int rank = 0;
    while (below.compareTo(allowed) <= 0) {
      rank++;
      ways = ways.multiply(BigInteger.valueOf(count - rank + 1L)).divide(BigInteger.valueOf(rank));
      below = below.add(ways);
    }
    return rank == 0
        ? Optional.empty()
        : Optional.of(new Interval(values.get(rank - 1), values.get(count - rank)));
  }
}
