// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.syntax.UsageException;

/** Reads and writes points, which have at most two decimals. Pure. */
final class Points {
  /** A number as a teacher types it. Three decimals could be a thousand. */
  static final String NUMBER = "[0-9]{1,4}(?:[.,][0-9]{1,2})?";

  /** The word after such a number. */
  static final String WORD = "(?:points?|pts?|marks?)\\b\\.?";

  private static final Pattern MARK =
      Pattern.compile("(?i)(" + NUMBER + ") ?(%|percent|per cent|" + WORD + ")\\.?");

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
    Matcher mark = MARK.matcher(typed.strip());
    if (!mark.matches()) {
      throw new UsageException(
          "a pass mark needs a number and its unit", "such as 30 points or 60 %");
    }
    boolean relative = mark.group(2).matches("(?i)%|per.*");
    double points = round(read(mark.group(1)) * (relative ? total / 100 : 1));
    if (points > total) {
      throw new UsageException("the pass mark is above the total of " + text(total) + " points");
    }
    return points;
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
