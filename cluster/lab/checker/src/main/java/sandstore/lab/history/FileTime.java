package sandstore.lab.history;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the timestamps in a history file. */
final class FileTime {
  private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,30}(\\.[0-9]{1,30})?");

  private FileTime() {}

  /**
   * Returns a number unchanged, and a date as nanoseconds since 1970. A date without a zone is in
   * UTC. Returns null for other text.
   */
  static @Nullable BigDecimal of(String text) {
    String time = text.strip();
    if (NUMBER.matcher(time).matches()) {
      return new BigDecimal(time);
    }
    try {
      String iso = time.replaceFirst("^(\\S{10}) ", "$1T").replace(',', '.');
      Instant instant =
          DateTimeFormatter.ISO_DATE_TIME.withZone(ZoneOffset.UTC).parse(iso, Instant::from);
      BigDecimal seconds = BigDecimal.valueOf(instant.getEpochSecond());
      return seconds.movePointRight(9).add(BigDecimal.valueOf(instant.getNano()));
    } catch (DateTimeException e) {
      return null;
    }
  }
}
