package sandstore.gateway.http;

import com.google.common.base.Splitter;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What conditional requests compare (RFC 9110, section 13).
 *
 * @param etag with its quotes
 */
public record Validators(String etag, long modifiedMillis) {
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
          .withZone(ZoneOffset.UTC);

  /** The headers {@code ETag}, {@code Last-Modified} and {@code Accept-Ranges}, in a new map. */
  public Map<String, String> headers() {
    return new HashMap<>(Map.of("etag", etag, "last-modified", date(), "accept-ranges", "bytes"));
  }

  private String date() {
    return DATE.format(Instant.ofEpochMilli(modifiedMillis));
  }

  /**
   * Evaluates the conditions of a read, and returns 200, 304 or 412.
   *
   * @param header returns the value for a name, or ""
   */
  public int status(UnaryOperator<String> header) {
    String match = header.apply("if-match");
    if (match.isEmpty()
        ? isNewer(header.apply("if-unmodified-since")).orElse(false)
        : !matches(match)) {
      return 412;
    }
    String none = header.apply("if-none-match").replace("W/", "");
    boolean wanted =
        none.isEmpty() ? isNewer(header.apply("if-modified-since")).orElse(true) : !matches(none);
    return wanted ? 200 : 304;
  }

  /** Whether a list has this etag, with or without quotes, or is {@code *}. */
  public boolean matches(String list) {
    return Splitter.on(',')
        .trimResults()
        .splitToStream(list)
        .anyMatch(one -> one.equals("*") || etag.equals(one) || etag.equals('"' + one + '"'));
  }

  /** The requested range; empty if there is none, or if {@code If-Range} names another version. */
  public Optional<HttpRange> range(Exchange exchange, long total) {
    String version = exchange.header("if-range");
    return version.isEmpty() || version.equals(etag) || version.equals(date())
        ? HttpRange.parse(exchange.header("range"), total)
        : Optional.empty();
  }

  private Optional<Boolean> isNewer(String date) {
    return parseDate(date).map(time -> modifiedMillis / 1000 > time.getEpochSecond());
  }

  /** Empty if the text is not a date of HTTP. */
  public static Optional<Instant> parseDate(String text) {
    try {
      return text.isEmpty()
          ? Optional.empty()
          : Optional.of(DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from));
    } catch (DateTimeParseException invalid) {
      return Optional.empty();
    }
  }
}
