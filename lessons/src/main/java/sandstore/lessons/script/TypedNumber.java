// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import java.math.BigDecimal;
import sandstore.lab.syntax.UsageException;

/**
 * Reads a number as people type it: with a decimal point or comma, and with separators between
 * thousands. It refuses a form that has two meanings. Pure.
 */
final class TypedNumber {
  /** Matches each form that {@link #read} takes or explains. */
  static final String FORM = "[-+\u2212\u2013]?[.,]?[0-9](?:[0-9.,]|[ '\u2019_](?=[0-9]))*";

  private static final int LONGEST = 30;
  private static final String FIRST_GROUP = "[1-9][0-9]{0,2}";

  private TypedNumber() {}

  /**
   * @throws UsageException if the text is no number, or could be two different numbers
   */
  static BigDecimal read(String typed) {
    if (typed.length() > LONGEST || !typed.matches(FORM)) {
      throw notANumber();
    }
    String sign = typed.matches("[-\u2212\u2013].*") ? "-" : "";
    // A full stop may end the learner's sentence.
    String digits = typed.replaceAll("^[^0-9.,]|\\.$", "");
    // A decimal needs no zero at its end, so 1.500 may mean 1500.
    if (digits.matches(FIRST_GROUP + "(,[0-9]{3}|\\.[0-9]{2}0)")) {
      throw new UsageException(
          "%s has two meanings; type %s or %s"
              .formatted(
                  typed,
                  sign + digits.replaceAll("[.,]", ""),
                  plain(new BigDecimal(sign + digits.replace(',', '.')))));
    }
    if (digits.matches("[0-9]*[.,]?[0-9]+")) {
      return new BigDecimal(sign + digits.replace(',', '.'));
    }
    if (digits.matches(FIRST_GROUP + "(,[0-9]{3})+(\\.[0-9]+)?")) {
      return new BigDecimal(sign + digits.replace(",", ""));
    }
    if (digits.matches(FIRST_GROUP + "((\\.[0-9]{3})+(,[0-9]+)?)")) {
      return new BigDecimal(sign + digits.replace(".", "").replace(',', '.'));
    }
    if (digits.matches(FIRST_GROUP + "([ '\u2019_][0-9]{3})+([.,][0-9]+)?")) {
      return new BigDecimal(sign + digits.replaceAll("[^0-9.,]", "").replace(',', '.'));
    }
    throw notANumber();
  }

  static UsageException notANumber() {
    return new UsageException("this is not a number; type digits, as in 12, -3 or 0.5");
  }

  /** The one spelling of a number: {@code 0.5}, {@code 1000}. */
  static String plain(BigDecimal number) {
    return number.stripTrailingZeros().toPlainString();
  }
}
