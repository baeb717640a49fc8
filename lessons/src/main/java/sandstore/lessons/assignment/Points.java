// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.syntax.UsageException;

/** Reads and writes points, which have at most two decimals. Pure. */
final class Points {
  /** A number as a teacher types it. Three decimals could be a thousand. */
  static final String NUMBER = "[0-9]{1,4}(?:[.,][0-9]{1,2})?";

  /** The word after such a number. */
  static final String WORD = "(?:points?|pts?|marks?)\\b\\.?";

  /** That word, or the sign for a part of the total. */
  static final String UNIT = "(?:%|percent|per cent|" + WORD + ")";

  private static final Pattern AMOUNT = Pattern.compile("(?i)(" + NUMBER + ") ?(" + UNIT + ")\\.?");

  private Points() {}

  static double read(String number) {
    return Double.parseDouble(number.replace(',', '.'));
  }

  /**
   * Reads {@code 60 %} or {@code 30 points}, and returns points.
   *
   * @throws UsageException if it is neither, or more than the total
   */
  static double passMark(String typed, double total) {
    double points =
        amount(typed, total)
            .orElseThrow(() ->
                new UsageException(
                    "a pass mark needs a number and its unit", "such as 30 points or 60 %"));
    if (points > total) {
      throw new UsageException("the pass mark is above the total of " + text(total) + " points");
    }
    return points;
  }

  /** The points of {@code 60 %} or {@code 30 points}; empty if it is neither. */
  static Optional<Double> amount(String typed, double total) {
    Matcher amount = AMOUNT.matcher(typed.strip());
    if (!amount.matches()) {
      return Optional.empty();
    }
    boolean relative = amount.group(2).matches("(?i)%|per.*");
    return Optional.of(round(read(amount.group(1)) * (relative ? total / 100 : 1)));
  }

  static boolean isAmountIn(String text) {
    return AMOUNT.matcher(text).find();
  }

  static double round(double points) {
    return Math.round(points * 100) / 100.0;
  }

  /** Such as {@code 5}, {@code 5+?} or {@code ?}. */
  static String shown(double points, double unknown) {
    return unknown == 0 ? text(points) : points == 0 ? "?" : text(points) + "+?";
  }

  /** Such as {@code 7.5} and {@code 10}. */
  static String text(double points) {
    return BigDecimal.valueOf(round(points)).stripTrailingZeros().toPlainString();
  }
}
