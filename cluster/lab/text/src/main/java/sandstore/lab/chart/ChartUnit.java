// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chart;

import java.math.BigDecimal;
import java.math.MathContext;
import sandstore.lab.reply.ByteSizes;

/** What the values of a chart measure. */
public enum ChartUnit {
  COUNT,
  MILLIS,
  BYTES;

  /** The value with its unit: {@code 12}, {@code 5.6 ms}, {@code 1.5 s}, {@code 64 KiB}. */
  public String format(double value) {
    return switch (this) {
      case COUNT -> value < 100_000 ? digits(value) : digits(value / 1000) + "k";
      case MILLIS -> value < 999.5 ? digits(value) + " ms" : digits(value / 1000) + " s";
      case BYTES -> ByteSizes.of(Math.round(value)).replace(".0 ", " ");
    };
  }

  /** A whole number from 10 on, and two digits below. */
  private static String digits(double value) {
    return value >= 10
        ? Long.toString(Math.round(value))
        : BigDecimal.valueOf(value).round(new MathContext(2)).stripTrailingZeros().toPlainString();
  }
}
