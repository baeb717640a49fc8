package sandstore.gateway.auth;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * The time in a signature. Under load, many requests have the same second, so the last one is kept.
 */
record SigningTime(long second, String text) {
  private static final DateTimeFormatter FORM =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static volatile SigningTime last = new SigningTime(0, FORM.format(Instant.EPOCH));

  static String format(Instant time) {
    SigningTime known = last;
    if (known.second != time.getEpochSecond()) {
      known = new SigningTime(time.getEpochSecond(), FORM.format(time));
      last = known;
    }
    return known.text;
  }

  /** Throws {@link java.time.format.DateTimeParseException} if the text has another form. */
  static Instant parse(String text) {
    SigningTime known = last;
    return known.text.equals(text)
        ? Instant.ofEpochSecond(known.second)
        : FORM.parse(text, Instant::from);
  }
}
