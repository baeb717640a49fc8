// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import java.math.BigDecimal;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.reply.Markup;
import sandstore.lab.syntax.UsageException;

/**
 * The right answer to a question that takes a number.
 *
 * @param tolerance how far an answer may be from the value, in both directions
 * @param unit such as {@code ms} or {@code %}; may be empty
 */
public record ExpectedNumber(BigDecimal value, BigDecimal tolerance, String unit) {
  private static final String PERCENT = "%";
  private static final Pattern QUANTITY =
      Pattern.compile("(" + TypedNumber.FORM + ") ?(%|/?\\p{L}[\\p{L}/]{0,19})?\\.?");
  private static final Pattern PLUS_MINUS = Pattern.compile(" ?(?:\u00b1|\\+/?[-\u2212\u2013]) ?");

  /** Whether the text begins like a number. */
  public static boolean beginsWithNumber(String text) {
    return text.matches("(?s)[-+\u2212\u2013]?[.,]?[0-9].*");
  }

  /**
   * Reads what an author writes: {@code 3}, {@code 33 +- 5}, {@code 150 ms ± 20}, or with a share
   * of the value as the tolerance, {@code 33 ± 10 %}.
   *
   * @throws UsageException if the text is none of these, or has two meanings
   */
  static ExpectedNumber parse(String text) {
    String[] sides = PLUS_MINUS.split(joinUnit(text), -1);
    Matcher middle = QUANTITY.matcher(sides[0]);
    Matcher margin = QUANTITY.matcher(sides.length == 2 ? sides[1] : "0");
    if (sides.length > 2 || !middle.matches() || !margin.matches()) {
      throw new UsageException("write a number like 3, 33 +- 5, 150 ms +- 20 or 33 +- 10 %");
    }
    BigDecimal value = TypedNumber.read(middle.group(1));
    BigDecimal tolerance = TypedNumber.read(margin.group(1));
    String unit = unitOf(middle);
    String marginUnit = unitOf(margin);
    if (tolerance.signum() < 0) {
      throw new UsageException("a tolerance cannot be negative");
    }
    if (marginUnit.equals(PERCENT)) {
      if (unit.equals(PERCENT)) {
        throw new UsageException(
            "the tolerance could be points, or a share of the value; write it in points, without %");
      }
      return new ExpectedNumber(value, value.abs().multiply(tolerance).movePointLeft(2), unit);
    }
    if (!unit.isEmpty() && !marginUnit.isEmpty() && !unit.equals(marginUnit)) {
      throw new UsageException("write the value and the tolerance in the same unit");
    }
    return new ExpectedNumber(value, tolerance, unit.isEmpty() ? marginUnit : unit);
  }

  /** Writes {@code MiB per second} and {@code per cent} as one word. */
  private static String joinUnit(String text) {
    return text.strip()
        .replaceAll("\\s+", " ")
        .replaceAll("(?i)per cent\\b", PERCENT)
        .replaceAll("(?i)(?: per | / )(?=\\p{L})", "/");
  }

  private static String unitOf(Matcher quantity) {
    return Objects.requireNonNullElse(quantity.group(2), "");
  }

  /**
   * Reads a learner's number, and returns its plain spelling in the unit of the question. She may
   * type that unit, or one that converts to it.
   */
  String readAnswer(String typed) {
    Matcher quantity = QUANTITY.matcher(joinUnit(typed));
    if (!quantity.matches()) {
      throw TypedNumber.notANumber();
    }
    BigDecimal number = TypedNumber.read(quantity.group(1));
    String given = unitOf(quantity);
    if (given.isEmpty()) {
      return TypedNumber.plain(number);
    }
    BigDecimal converted =
        NumberUnit.convert(number, given, unit)
            .orElseThrow(() ->
                new UsageException(
                    unit.isEmpty()
                        ? "type the number alone, without " + given
                        : "type the number in " + unit + ", not in " + given));
    // It is read again when it is graded, so it must not be too long.
    return TypedNumber.plain(TypedNumber.read(TypedNumber.plain(converted)));
  }

  boolean contains(String plain) {
    return new BigDecimal(plain).subtract(value).abs().compareTo(tolerance) <= 0;
  }

  /** The value in its plain spelling. */
  public String plain() {
    return TypedNumber.plain(value);
  }

  /** The smallest right answer. */
  public String least() {
    return TypedNumber.plain(value.subtract(tolerance));
  }

  /** The largest right answer. */
  public String most() {
    return TypedNumber.plain(value.add(tolerance));
  }

  /** The right answers as plain text: {@code 28 to 38 ms}. */
  public String range() {
    return ((tolerance.signum() == 0 ? plain() : least() + " to " + most()) + " " + unit).strip();
  }

  /** A number with the unit, in Markdown. */
  String withUnit(String number) {
    return Markup.markdown(number + " " + unit);
  }

  /** The right answers in Markdown: {@code **33 ms** (28 to 38 count as right)}. */
  public String describe() {
    return "**%s**%s"
        .formatted(
            withUnit(plain()),
            tolerance.signum() == 0 ? "" : " (%s to %s count as right)".formatted(least(), most()));
  }
}
