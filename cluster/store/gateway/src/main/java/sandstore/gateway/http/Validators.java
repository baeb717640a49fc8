package sandstore.gateway.http;

import java.time.Instant;
import java.time.Year;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoField;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import sandstore.wire.clock.RealTime;

/**
 * What conditional requests compare (RFC 9110, section 13).
 *
 * @param etag with its quotes
 */
public record Validators(String etag, long modifiedMillis) {
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
          .withZone(ZoneOffset.UTC);

  /** A member of a list of etags. A comma between quotes belongs to the etag. */
  private static final Pattern MEMBER = Pattern.compile("(?:W/)?\"[^\"]*\"|[^,\\s]+");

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
    String none = header.apply("if-none-match");
    boolean wanted =
        none.isEmpty()
            ? isNewer(header.apply("if-modified-since")).orElse(true)
            : !matches(none, true);
    return wanted ? 200 : 304;
  }

  /**
   * Whether the conditions of a write hold for this version.
   *
   * @param header returns the value for a name, or ""
   */
  public boolean allowsWrite(UnaryOperator<String> header) {
    return status(name -> name.equals("if-modified-since") ? "" : header.apply(name)) == 200;
  }

  /** Whether a list has this etag, with or without quotes, or is {@code *}. */
  public boolean matches(String list) {
    return matches(list, false);
  }

  private boolean matches(String list, boolean weakly) {
    return MEMBER
        .matcher(list)
        .results()
        .map(MatchResult::group)
        .anyMatch(one ->
            one.equals("*")
                || etag.equals(one)
                || etag.equals('"' + one + '"')
                || (weakly && one.equals("W/" + etag)));
  }

  /**
   * The requested range; empty if there is none, or if {@code If-Range} is not this etag. A date
   * never matches, because two versions can have the same second (section 8.8.2.2).
   */
  public Optional<HttpRange> range(Exchange exchange, long total) {
    return exchange.headers().getOrDefault("if-range", etag).equals(etag)
        ? HttpRange.parse(exchange.header("range"), total)
        : Optional.empty();
  }

  private Optional<Boolean> isNewer(String date) {
    return parseDate(date).map(time -> modifiedMillis / 1000 > time.getEpochSecond());
  }

  /** Empty if the text is not a date of HTTP. */
  public static Optional<Instant> parseDate(String text) {
    return text.isEmpty()
        ? Optional.empty()
        : dateForms().stream().flatMap(form -> parseDate(text, form).stream()).findFirst();
  }

  private static Optional<Instant> parseDate(String text, DateTimeFormatter form) {
    try {
      return Optional.of(form.parse(text, Instant::from));
    } catch (DateTimeParseException invalid) {
      return Optional.empty();
    }
  }

  /**
   * The preferred form, and the two obsolete forms that a recipient must accept (section 5.6.7).
   */
  @RealTime("HTTP dates are the time of day")
  private static List<DateTimeFormatter> dateForms() {
    return List.of(
        DateTimeFormatter.RFC_1123_DATE_TIME,
        new DateTimeFormatterBuilder()
            .appendPattern("EEEE, dd-MMM-")
            .appendValueReduced(ChronoField.YEAR, 2, 2, Year.now(ZoneOffset.UTC).getValue() - 49)
            .appendPattern(" HH:mm:ss 'GMT'")
            .toFormatter(Locale.US)
            .withZone(ZoneOffset.UTC),
        DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss yyyy", Locale.US)
            .withZone(ZoneOffset.UTC));
  }
}
