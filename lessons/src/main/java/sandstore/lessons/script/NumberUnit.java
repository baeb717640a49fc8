// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The unit of a number in a question or an answer. Pure.
 *
 * <p>kB and MB do not convert to bytes, because people mean 1000 or 1024 by them.
 *
 * @param names a regular expression, in lower case
 * @param quantity what it measures; units of the same quantity convert
 * @param size in the smallest unit of the quantity
 */
public record NumberUnit(String names, String quantity, long size) {
  private static final String TIME = "time";
  private static final String BYTES = "bytes";
  private static final List<NumberUnit> KNOWN =
      List.of(
          new NumberUnit("ns|nanoseconds?", TIME, 1),
          new NumberUnit("[u\u00b5\u03bc]s|microseconds?", TIME, 1_000),
          new NumberUnit("ms|msecs?|millis|milliseconds?", TIME, 1_000_000),
          new NumberUnit("s|secs?|seconds?", TIME, 1_000_000_000),
          new NumberUnit("mins?|minutes?", TIME, 60_000_000_000L),
          new NumberUnit("h|hours?", TIME, 3_600_000_000_000L),
          new NumberUnit("b|bytes?", BYTES, 1),
          new NumberUnit("kib", BYTES, 1L << 10),
          new NumberUnit("mib", BYTES, 1L << 20),
          new NumberUnit("gib", BYTES, 1L << 30),
          new NumberUnit("tib", BYTES, 1L << 40),
          new NumberUnit("%|percent", "share", 1));

  /** The same amount in another unit, such as {@code s} or {@code MiB/s}; empty if it has none. */
  public static Optional<BigDecimal> convert(BigDecimal number, String from, String to) {
    String[] source = from.toLowerCase(Locale.ROOT).split("/", 2);
    String[] target = to.toLowerCase(Locale.ROOT).split("/", 2);
    if (source.length != target.length) {
      return Optional.empty();
    }
    if (source.length == 1) {
      return scale(number, source[0], target[0]);
    }
    boolean counts = (source[0].isEmpty() || target[0].isEmpty()) && isThing(source[0] + target[0]);
    return (counts ? Optional.of(number) : scale(number, source[0], target[0]))
        .flatMap(amount -> scale(amount, target[1], source[1]));
  }

  /** Whether a word names what is counted, such as {@code ops}. */
  private static boolean isThing(String word) {
    return named(word).isEmpty() && !word.matches("[kmgt]?(b|bits?|bytes?)|k");
  }

  private static Optional<BigDecimal> scale(BigDecimal number, String from, String to) {
    if (from.equals(to) || (isThing(from) && (to.equals(from + "s") || from.equals(to + "s")))) {
      return Optional.of(number).filter(_ -> from.isEmpty() == to.isEmpty());
    }
    return named(from)
        .flatMap(source ->
            named(to)
                .filter(target -> target.quantity.equals(source.quantity))
                .map(target ->
                    number
                        .multiply(BigDecimal.valueOf(source.size))
                        .divide(BigDecimal.valueOf(target.size), MathContext.DECIMAL64)));
  }

  private static Optional<NumberUnit> named(String word) {
    return KNOWN.stream().filter(unit -> word.matches(unit.names)).findFirst();
  }
}
