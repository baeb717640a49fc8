// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chart;

import java.math.BigDecimal;
import java.math.MathContext;
import sandstore.lab.reply.ByteSizes;

/** What the values of a chart measure. */
public enum ChartUnit {
  COUNT,
  MILLIS,
  BYTES,
  /** Unlike a count, it can be a fraction, or negative. */
  NUMBER,
  PERCENT;

  /** The value with its unit: {@code 12}, {@code 5.6 ms}, {@code 1.5 s}, {@code 64 KiB}. */
  public String format(double value) {
    return format(value, 2);
  }

  /** The same with three digits, for a result. */
  public String precise(double value) {
    return format(value, 3);
  }

  private String format(double value, int digits) {
    if (value < 0) {
      return "-" + format(-value, digits);
    }
    return switch (this) {
      case COUNT, NUMBER ->
          value < 100_000 ? digits(value, digits) : digits(value / 1000, digits) + "k";
      case PERCENT -> digits(value, digits) + " %";
      case MILLIS ->
          value < 999.5 ? digits(value, digits) + " ms" : digits(value / 1000, digits) + " s";
      case BYTES -> ByteSizes.of(Math.round(value)).replace(".0 ", " ");
    };
  }

  /** So many digits, or more for a whole number. */
  private static String digits(double value, int digits) {
    return value >= Math.pow(10, digits - 1.0)
        ? Long.toString(Math.round(value))
        : BigDecimal.valueOf(value)
            .round(new MathContext(digits))
            .stripTrailingZeros()
            .toPlainString();
  }
}
